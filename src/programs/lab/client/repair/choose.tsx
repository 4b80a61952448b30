/** The screen on which the learner picks a card or types a line. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { Repair } from "../../../../course/repair/index.ts";
import { Scene, useFrame, type Shown } from "./scene.tsx";
import type { Work } from "./use-work.ts";

/** The run that made the repair necessary, and the number of its taps after which the stage shows it. */
export type Backdrop = Shown & { readonly count: number };

interface ChooseProps {
  readonly repair: Repair;
  readonly backdrop: Backdrop;
  /** How the checker has defeated each line so far. */
  readonly defeats: ReadonlyMap<string, string>;
  /** The line that was typed last, or null if the editor has not been used. */
  readonly draft: string | null;
  readonly mistake: string | null;
  /** The lines that passed earlier, and have been replaced. */
  readonly replaced: readonly string[];
  readonly work: Work;
  readonly onCard: (index: number) => void;
  readonly onLine: (line: string) => void;
}

export function Choose(props: ChooseProps) {
  const { repair, backdrop, defeats, draft, work, onCard } = props;
  const [isWriting, setIsWriting] = useState(draft !== null);
  const cards = repair.cards.map(({ words, line }, index) => (
    <button
      type="button"
      key={line}
      class={defeats.has(line) ? "card defeated" : "card"}
      onClick={() => onCard(index)}
    >
      <span>
        {words} {defeats.has(line) && <em>✕ {defeats.get(line)}</em>}
      </span>
      <code>
        {repair.rule.name}: {line}
      </code>
    </button>
  ));
  const briefing = (
    <>
      <p>{repair.briefing}</p>
      {isWriting ? <Editor {...props} /> : cards}
      <Thinking {...work} />
      <button type="button" class="link" onClick={() => setIsWriting(!isWriting)}>
        {isWriting ? "Choose a ready-made rule" : "Write your own rule in JavaScript"}
      </button>
    </>
  );
  return (
    <Scene
      stake={repair.question}
      class="choosing"
      game={useFrame(backdrop, backdrop.count)}
      briefing={briefing}
    />
  );
}

function Editor({ repair: { rule, legend }, draft, mistake, replaced, onLine }: ChooseProps) {
  const [line, setLine] = useState(draft ?? "");
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current!.focus({ preventScroll: true }), []);
  const submit = (event: Event): void => {
    event.preventDefault();
    onLine(line.trim());
  };
  return (
    <form class="own-line" onSubmit={submit}>
      <label>
        <code>
          {rule.name} = ({rule.parameters.join(", ")}) =&gt;
        </code>
        <input
          ref={input}
          value={line}
          onInput={({ currentTarget }) => setLine(currentTarget.value)}
          required
          autocomplete="off"
          autocapitalize="none"
          autocorrect="off"
          spellcheck={false}
          aria-invalid={mistake !== null}
        />
      </label>
      <p class="soft">
        {legend.split("`").map((part, index) => (index % 2 === 1 ? <code key={index}>{part}</code> : part))}
      </p>
      <p class="warning" role="alert">
        {mistake}
      </p>
      <button type="submit" class="primary">
        Let the checker attack it
      </button>
      {replaced.map((earlier) => (
        <button type="button" key={earlier} class="link" onClick={() => setLine(earlier)}>
          Your earlier rule: <code>{earlier}</code>
        </button>
      ))}
    </form>
  );
}

/** Says that the checker is at work, and lets the learner stop it. */
export const Thinking = ({ isBusy, problem, stop }: Work) => (
  <p class={problem ? "thinking warning" : "thinking"} role="status">
    {problem}
    {isBusy && (
      <>
        The checker is searching…
        <button type="button" onClick={stop}>
          Stop
        </button>
      </>
    )}
  </p>
);
