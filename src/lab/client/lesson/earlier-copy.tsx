import { signal } from "@preact/signals";
import { useMemo, useRef } from "preact/hooks";
import { foldedTitle, highlightCode, readQuestion } from "../../../kernel/ipynb/browser.ts";
import type { Playback } from "../../../figures/index.ts";
import type { CodeCell, EarlierCopy, ProseCell } from "../../host/lessons.ts";
import { isHuge } from "../../shared/cells.ts";
import { gameCodec } from "../../shared/game-answers.ts";
import { earlierCopyUrl, lessonUrl } from "../address.ts";
import { adoptLevels } from "../board/results.ts";
import { Games } from "../outputs/isolated-html.tsx";
import { Outputs } from "../outputs/outputs.tsx";
import { noOutputs } from "../outputs/reduce.ts";
import type { GameMemory } from "../player/position.ts";
import { QuestionForm } from "../question/question-form.tsx";
import { Header } from "../ui/header.tsx";
import { LoadError, LoadingIndicator, useHost, useLoaded } from "../ui/loading.tsx";
import { useReadingPosition } from "../ui/reading-position.ts";
import { renderProse } from "./prose.ts";

/** Shows an earlier copy of a lesson with the learner's answers, moves and results. Nothing on this page changes the copy. */
export function EarlierCopyPage({ slug, name }: { readonly slug: string; readonly name: string }) {
  const host = useHost();
  const { state, retry } = useLoaded(async () => {
    const [copy, { levels }] = await Promise.all([host.earlierCopy(slug, name), host.course()]);
    void adoptLevels(host, { levels });
    document.title = "An earlier copy · Paxos Lab";
    return copy;
  }, name);
  return (
    <div class="lesson-page">
      <Header>
        <span class="where">An earlier copy, for reading only</span>
        <a class="pill" href={lessonUrl(slug)}>
          Back to the lesson
        </a>
      </Header>
      {state.kind === "failed" && <LoadError message={state.message} retry={retry} />}
      {state.kind === "loading" && <LoadingIndicator />}
      {state.kind === "ready" && state.value && <CopyView slug={slug} {...state.value} />}
      {state.kind === "ready" && !state.value && (
        <main class="trouble">
          <h1>No earlier copy</h1>
          <p>
            An earlier copy is kept whenever an update, a reset or another version replaces your work here.
          </p>
        </main>
      )}
    </div>
  );
}

function CopyView({ slug, name, names, cells }: EarlierCopy & { readonly slug: string }) {
  const page = useRef<HTMLElement>(null);
  useReadingPosition(page, null);
  return (
    <main class="earlier-copy" ref={page}>
      <nav class="notice plain" aria-label="Earlier copies">
        {names.map((other) => (
          <a key={other} href={earlierCopyUrl(slug, other)} aria-current={other === name}>
            {describeCopy(other)}
          </a>
        ))}
      </nav>
      {cells.map((cell) => (
        <section key={cell.id} class={cell.kind === "code" ? "code-cell" : "prose-cell"} data-cell={cell.id}>
          {cell.kind === "code" ? <Code {...cell} /> : <Text {...cell} />}
        </section>
      ))}
    </main>
  );
}

/** A backup's name ends in the time at which it was made. */
function describeCopy(name: string): string {
  const [, day, hours, minutes] = /(\d{4}-\d\d-\d\d)T(\d\d)-(\d\d)[\d-]+Z$/.exec(name) ?? [];
  if (day === undefined) return `Your copy of ${name}`;
  const time = new Date(`${day}T${hours}:${minutes}Z`);
  return `Your copy until ${time.toLocaleString("en-GB", { dateStyle: "long", timeStyle: "short" })}`;
}

function Text({ id, kind, source, attachments, rightChoice, answer }: ProseCell) {
  if (kind === "raw" || isHuge(source)) return <pre class="raw-cell">{source}</pre>;
  const question = answer && rightChoice !== undefined && readQuestion(source, rightChoice);
  if (!question)
    return <div class="prose" dangerouslySetInnerHTML={{ __html: renderProse(source, [], attachments) }} />;
  return (
    <QuestionForm
      name={id}
      question={question}
      chosen={question.choices.indexOf(answer.choice)}
      choose={() => undefined}
      isAnswered
      isSettled
      commit={null}
    />
  );
}

function Code({ id, source, isFolded, outputs, gameAnswers }: CodeCell) {
  const state = useMemo(() => signal({ ...noOutputs, outputs }), [outputs]);
  const memoryOf = (game: Playback): GameMemory => {
    const { id: key, fromStored } = gameCodec(game);
    return { answers: fromStored(gameAnswers?.[key] ?? []), save: () => undefined };
  };
  const code = (
    <pre class="editor static-code">
      {isHuge(source) ? (
        source
      ) : (
        <code dangerouslySetInnerHTML={{ __html: highlightCode(source, "typescript") }} />
      )}
    </pre>
  );
  return (
    <>
      <div class="code">
        {isFolded ? (
          <details class="folded-code">
            <summary>{foldedTitle({ id })}</summary>
            {code}
          </details>
        ) : (
          code
        )}
      </div>
      <div class="results">
        <Games.Provider value={memoryOf}>
          <Outputs state={state} label="Output" />
        </Games.Provider>
      </div>
    </>
  );
}
