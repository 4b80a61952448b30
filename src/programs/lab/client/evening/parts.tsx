/** The game's components, shared by the workshop and the single-player page. */
import { useRef } from "preact/hooks";
import { formatCount } from "../../../../text/index.ts";
import {
  beliefLabels,
  beliefs,
  plans,
  presses,
  scripts,
  type GameKind,
  type Press,
  type Reply,
  type SavedGame,
  type BoardView,
  type NodeStatus,
  type NodeView,
} from "../../../../course/evening/index.ts";
import type { Ending } from "../../../../course/figures/index.ts";
import { Button } from "../ui/controls.tsx";
import { useLoaded } from "../ui/loading.tsx";
import "../style/evening.css";

interface PhoneProps {
  readonly view: NodeView;
  readonly reply: (reply: Reply) => void;
  /** Whether a reply is in flight. */
  readonly isBusy?: boolean;
}

/** The player's view of one node: its state and the message that it has to answer. */
export function Phone({ view, reply, isBusy = false }: PhoneProps) {
  return (
    <section class="phone" aria-label="Your node">
      <header>
        <h2>You are {view.name}</h2>
        <span class="soft">
          {view.majority} of {view.wards} nodes are a majority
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
      {view.isLiar && view.phase === "playing" && (
        <p class="secret">
          <strong>You are the liar. Tell nobody.</strong> Break rule 3: propose your own value.
        </p>
      )}
      <Turn view={view} reply={reply} isBusy={isBusy} />
      {view.phase === "playing" && <Rules kind={view.kind} />}
    </section>
  );
}

/** The rule card that every player sees. */
export function Rules({ kind }: { readonly kind: GameKind }) {
  const { task, rules } = scripts[kind];
  return (
    <div class="rules">
      <p>{task}</p>
      <ol hidden={rules.length === 0}>
        {rules.map((rule) => (
          <li key={rule}>{rule}</li>
        ))}
      </ol>
      {rules.length > 0 && <p class="soft">Ballot 2:0 is higher than 1:12, which is higher than 1:7.</p>}
    </div>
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
          {view.isDown ? "Your node has crashed. Its disk is intact." : "No messages are waiting."}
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
      {result && <Verdict ending={result.ending} />}
    </div>
  );
}

const Verdict = ({ ending }: { readonly ending: Ending }) => (
  <p class="verdict" data-verdict={ending.verdict}>
    {ending.text}
  </p>
);

/** An overview of all nodes, which does not reveal who plays which. */
export function Board({ view }: { readonly view: BoardView }) {
  const { wards, majority, people, phase, result } = view;
  return (
    <section class="evening-board" aria-label="All nodes">
      <p class="soft">
        {formatCount(people, "player")} · {wards.length} nodes · majority {majority}
        {view.isLossy && <strong class="fault"> · every third message is lost</strong>}
        {view.isFlooded && <strong class="fault"> · the network is partitioned</strong>}
      </p>
      <div class="city" data-flooded={view.isFlooded} data-many={wards.length > 48}>
        <Dots wards={wards.slice(0, majority)} />
        <Dots wards={wards.slice(majority)} />
      </div>
      <div role="status">
        {phase === "playing" && (
          <p class="soft">
            Messages answered: {view.answered}. A ring marks a node with a message waiting, and a square marks
            a bot.
          </p>
        )}
        {phase === "asking" && (
          <p class="verdict">
            Has a value been chosen? {view.believers} of {people} have guessed.
          </p>
        )}
        {result && <Verdict ending={result.ending} />}
      </div>
      <Bars view={view} />
    </section>
  );
}

function Dots({ wards }: { readonly wards: readonly NodeStatus[] }) {
  return (
    <ul>
      {wards.map(({ name, hasPerson, isCalled, isDown, vote }) => (
        <li key={name} title={name} data-down={isDown}>
          <i data-plan={vote} data-person={hasPerson} data-called={isCalled} />
          <span>{name}</span>
          <span class="visually-hidden">{isDown ? "is down" : vote && `voted for the ${vote}`}</span>
        </li>
      ))}
    </ul>
  );
}

function Bars({
  view: { tallies, beliefs: said, wards, majority, people, kind },
}: {
  readonly view: BoardView;
}) {
  return (
    <div class="bars">
      {tallies.map(({ ballot, plan, votes }) => (
        <p key={`${ballot} ${plan}`} data-plan={plan}>
          <span>{kind === "free" ? plan : `${plan} at ${ballot}`}</span>
          <i style={{ "--share": votes / wards.length, "--needed": majority / wards.length }} />
          <span>
            {formatCount(votes, "vote")}
            {votes >= majority && ": chosen"}
          </span>
        </p>
      ))}
      {said.length > 0 && people > 1 && (
        <div class="soft">
          The room guessed: {said.map(([one, count]) => `${count} × “${beliefLabels[one]}”`).join(" · ")}
        </div>
      )}
    </div>
  );
}

const faults = ["flood", "crash", "forget", "lose", "rival", "liar"] as const;
const remedies = ["mend", "retry", "hurry"] as const;

interface ControlsProps {
  readonly view: BoardView;
  readonly press: (press: Press | "begin") => void;
}

/** The instructor's controls. The primary button advances the game. */
export function Controls({ view: { phase, isFlooded, isLossy, isFull, wards }, press }: ControlsProps) {
  const isIdle: Partial<Record<Press, boolean>> = {
    flood: isFlooded,
    lose: isLossy,
    mend: !isFlooded && !isLossy && !wards.some(({ isDown }) => isDown),
    hurry: !wards.some(({ isCalled }) => isCalled),
  };
  const button = (kind: Press, className = "") => (
    <Button key={kind} class={className} disabled={isIdle[kind] === true} onClick={() => press(kind)}>
      {presses[kind]}
    </Button>
  );
  return (
    <div class="controls">
      {phase === "playing" && isFull && (
        <p role="alert">This game has reached its maximum length. End it to see the result.</p>
      )}
      {phase === "playing" && !isFull && <p>{faults.map((kind) => button(kind, "danger"))}</p>}
      {phase === "playing" && !isFull && <p>{remedies.map((kind) => button(kind))}</p>}
      {/* A separate button, so that a double click on the one that reveals the result does not restart the game. */}
      {phase === "told" && (
        <p class="soft">
          The run is shown below. Playing again replaces it, so save it first if you want to keep it.
        </p>
      )}
      <p>
        {phase === "playing" && button("ask", "strong")}
        {phase === "asking" && button("tell", "strong")}
        {phase === "told" && <Button onClick={() => press("begin")}>Play it again</Button>}
      </p>
    </div>
  );
}

/** Replays the finished game. The replay needs the simulator, so its code is loaded only when a game has ended. */
export function RunReview({ run }: { readonly run: SavedGame }) {
  const { state } = useLoaded(async () => import("./run.tsx"), "run");
  if (state.kind === "failed") return <p role="alert">The player could not be loaded. Reload the page.</p>;
  return state.kind === "ready" ? <state.value.Run run={run} /> : null;
}
