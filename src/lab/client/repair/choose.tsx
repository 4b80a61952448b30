/** The cards and the editor with which the learner supplies a rule. */
import { useEffect, useRef, useState } from "preact/hooks";
import type { RuleInput } from "./use-rule-input.ts";
import type { Work } from "./use-work.ts";

interface ChooseProps extends RuleInput {
  /** The lines that passed earlier, and have been replaced. */
  readonly replaced: readonly string[];
}

export function Choose(props: ChooseProps) {
  const { question, defeats, draft, work, onCard } = props;
  const [isWriting, setIsWriting] = useState(draft !== null);
  const cards = question.cards.map(({ words, line }, index) => (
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
        {question.rule.name}: {line}
      </code>
    </button>
  ));
  return (
    <>
      {isWriting ? <Editor {...props} /> : cards}
      <Thinking {...work} />
      <button type="button" class="link" onClick={() => setIsWriting(!isWriting)}>
        {isWriting ? "Choose a ready-made rule" : "Write your own rule in JavaScript"}
      </button>
    </>
  );
}

function Editor({ question: { rule, legend }, draft, mistake, replaced, onLine }: ChooseProps) {
  const [line, setLine] = useState(draft ?? "");
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => input.current!.focus({ preventScroll: true }), []);
  const submit = (event: Event): void => {
    event.preventDefault();
    if (input.current!.reportValidity()) onLine(line.trim());
  };
  return (
    <form class="own-line">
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
      {/* An exported page has the game in a sandbox, where no form is submitted. Enter still clicks this button. */}
      <button type="submit" class="primary" onClick={submit}>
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
const Thinking = ({ isBusy, problem, stop }: Work) => (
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
