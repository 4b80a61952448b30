import { useRef } from "preact/hooks";
import { formatCount } from "../../../text/index.ts";
import { beliefLabels, beliefs, plans, type Reply, type NodeView } from "../../../course/evening/index.ts";
import { Button } from "../ui/controls.tsx";
import { Verdict } from "./verdict.tsx";
import { Rules } from "./briefing.tsx";

interface PhoneProps {
  readonly view: NodeView;
  readonly reply: (reply: Reply) => void;
  /** Whether a reply is in flight. */
  readonly isBusy?: boolean;
}

/** The player's view of one node: its state and the message that it has to answer. */
export function Phone({ view, reply, isBusy = false }: PhoneProps) {
  return (
    <section class="phone" aria-label="Your acceptor">
      <header>
        <h2>You are {view.name}</h2>
        <span class="soft">
          one of {view.wards} acceptors · majority {view.majority}
        </span>
      </header>
      <dl class="notebook" aria-label="Your disk">
        {view.notebook.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd data-plan={plans.find((plan) => value.startsWith(plan))}>{value}</dd>
          </div>
        ))}
      </dl>
      {view.hasLostDisk && view.phase === "playing" && (
        <p class="secret" role="status">
          <strong>Your disk was wiped.</strong> You have forgotten everything that you had promised or voted
          for.
        </p>
      )}
      {view.isLiar && view.phase === "playing" && (
        <p class="secret">
          <strong>You are the liar. Tell nobody.</strong> Break the value-selection rule: propose your own
          value.
        </p>
      )}
      <Turn view={view} reply={reply} isBusy={isBusy} />
      {view.phase === "playing" && <Rules kind={view.kind} />}
    </section>
  );
}

function Turn({ view, reply, isBusy }: Required<PhoneProps>) {
  const { call, phase, belief, waiting, result } = view;
  const container = useRef<HTMLDivElement>(null);
  const isAsked = phase === "asking" && belief === null;
  const button = (label: string, response: Reply) => (
    <Button
      key={label}
      aria-disabled={isBusy}
      onClick={() => {
        // The button is about to disappear, so move the focus to its container.
        container.current?.focus({ preventScroll: true });
        if (!isBusy) reply(response);
      }}
    >
      {label}
    </Button>
  );
  return (
    <div class="turn" ref={container} tabIndex={-1} aria-live="polite">
      {call && (
        <div class="call" key={call.number} data-call={call.number}>
          <p>
            <strong>{call.from}:</strong> {call.text}
          </p>
          {call.answers.map(([answer, label]) =>
            button(label, { kind: "answer", call: call.number, answer }),
          )}
          {waiting > 0 && (
            <p class="soft">{formatCount(waiting, "more message is", "more messages are")} waiting.</p>
          )}
        </div>
      )}
      {!call && phase === "playing" && (
        <p class="soft">
          {view.isDown ? "You have crashed, but your disk is intact." : "No messages are waiting."}
        </p>
      )}
      {isAsked && (
        <div class="call">
          <p>
            <strong>Has a value been chosen?</strong> What is your guess?
          </p>
          {beliefs.map((one) => button(beliefLabels[one]!, { kind: "believe", belief: one }))}
        </div>
      )}
      {belief !== null && <p class="soft">Your guess: {beliefLabels[belief]}.</p>}
      {result && <Verdict result={result} />}
    </div>
  );
}
