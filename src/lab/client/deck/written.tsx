/** A slide of a written deck: a headline, at most one picture, and words that may come a press at a time. */
import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { highlightCode } from "../../../kernel/ipynb/browser.ts";
import type { Excerpt } from "../../shared/deck/excerpt.ts";
import { fold, slideColumns } from "../../shared/deck/fold.ts";
import { isPicture, type Content, type Part, type Picture } from "../../shared/deck/slide.ts";
import { Fit } from "./canvas.tsx";
import { Clicker, useBeats } from "./clicker.ts";
import { Heading } from "./heading.tsx";
import { Choices, Prose, Title } from "./words.tsx";

type WrittenProps = Extract<Content, { readonly kind: "written" }> & {
  readonly clicker: Clicker;
  /** Draws the picture together with the words. */
  readonly draw: (picture: Picture, clicker: Clicker, words: ComponentChildren) => ComponentChildren;
};

const hasAnswer = (part: Part): boolean =>
  part.kind === "poll" || (part.kind === "listing" && Boolean(part.solution));

export function Written({ headline, isTitle, parts, clicker, draw }: WrittenProps) {
  const [picture, ...surplus] = parts.filter(isPicture);
  const others = parts.filter((part) => !isPicture(part));
  const steps = others.filter((part) => part.kind === "item" || hasAnswer(part));
  const [ofWords, ofPicture] = useMemo(
    () => [0, 1].map(() => new Clicker(clicker.opensAt, clicker.status)),
    [],
  ) as [Clicker, Clicker];
  // A slide does not open empty, and on paper it stops before its first answer.
  const [first, answer] = [Number(parts[0]?.kind === "item"), steps.findIndex(hasAnswer)];
  const [beat] = useBeats(ofWords, steps.length, { first, onPaper: answer === -1 ? steps.length : answer });
  clicker.choose = (key) => ofPicture.choose(key);
  clicker.press = (by) => (by > 0 ? [ofWords, ofPicture] : [ofPicture, ofWords]).some((one) => one.press(by));
  if (isTitle && others.length === parts.length && others.every(({ kind }) => kind === "words"))
    return (
      <Title
        title={headline}
        question={others.map((part) => ("text" in part ? part.text : "")).join("\n\n")}
      />
    );
  const words = [
    ...others.map((part, index) => (
      <Said
        key={index}
        part={part}
        isReached={steps.indexOf(part) < beat}
        isRestated={others[index - 1]?.kind === "words"}
      />
    )),
    ...surplus.map(({ cell }) => (
      <p key={cell} role="alert">
        A slide has room for one figure, so "{cell}" needs a heading of its own.
      </p>
    )),
  ];
  return (
    <>
      <Heading text={headline} />
      {picture ? (
        draw(picture, ofPicture, words.length === 0 ? null : words)
      ) : (
        <Fit max={21} class="said">
          {words}
        </Fit>
      )}
    </>
  );
}

interface SaidProps {
  readonly part: Exclude<Part, Picture>;
  /** Whether its press has come, if it needs one. */
  readonly isReached: boolean;
  /** A paragraph directly above a poll states its question, in place of the notebook's wording. */
  readonly isRestated: boolean;
}

function Said({ part, isReached, isRestated }: SaidProps) {
  switch (part.kind) {
    case "words":
      return <Prose class="aside" text={part.text} />;
    case "item":
      return <Prose class={isReached ? "point" : "point to-come"} text={part.text} />;
    case "problem":
      return <p role="alert">{part.message}</p>;
    case "lines":
      return <Excerpts excerpts={part.excerpts} />;
    case "listing":
      return (
        <>
          <pre>
            <Code text={part.code} />
          </pre>
          {part.solution && (
            <Prose
              class={isReached ? "worked" : "worked to-come"}
              text={`**A solution**\n\n${part.solution.replaceAll(/^```[^]*?^```/gm, (code) => fold(code, slideColumns))}`}
            />
          )}
        </>
      );
    case "poll":
      return (
        <div class="poll">
          {!isRestated && <Prose class="aside" text={part.question.text} />}
          <Choices question={part.question} isAnswered={isReached} />
        </div>
      );
  }
}

const Code = ({ text }: { readonly text: string }) => (
  <code dangerouslySetInnerHTML={{ __html: highlightCode(fold(text, slideColumns), "typescript") }} />
);

const Excerpts = ({ excerpts }: { readonly excerpts: readonly Excerpt[] }) => (
  <div class="excerpt">
    {excerpts.map(({ method, lines }, index) => (
      <section key={index} data-whole={method === null}>
        {method && <i>in {method}</i>}
        {lines.map(({ letter, code }, nth) => (
          <span key={nth} class={code === null ? "omitted" : undefined}>
            <b>{letter}</b>
            {code === null ? "⋯" : <Code text={code} />}
          </span>
        ))}
      </section>
    ))}
  </div>
);
