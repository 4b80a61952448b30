// Groups a model's actions into the moves that the board offers. A move is a short script.
import { isWithin, successors, type Model } from "../../engine/check/index.ts";
import {
  dataKey,
  sameData,
  type NodeId,
  type ProtocolTypes,
  type Script,
  type ScriptAction,
} from "../../protocols/core/index.ts";
import type { Step } from "../verify/moves.ts";
import { attempt, hasNoEffect, runOf, scriptOf, type BoardRun } from "./run.ts";

/** All copies of one message that can be delivered now. */
interface Broadcast<V extends ProtocolTypes> {
  readonly key: string;
  readonly from: NodeId;
  readonly message: V["message"];
  readonly receivers: readonly NodeId[];
  /** The receivers on which it would have no effect at present. */
  readonly ignoredBy: readonly NodeId[];
}

/** A request, a timeout or a reboot at one node. */
export interface NodeMove<V extends ProtocolTypes> {
  readonly node: NodeId;
  readonly move: Script<V>;
}

export interface Choices<V extends ProtocolTypes> {
  /** The most recently sent come first. */
  readonly broadcasts: readonly Broadcast<V>[];
  readonly atNodes: readonly NodeMove<V>[];
  /** Every remaining step, such as a loss, a duplicate, a crash without a restart, or any step of a model with `time`. */
  readonly others: readonly Step<V>[];
}

export function choicesIn<V extends ProtocolTypes>(run: BoardRun<V>): Choices<V> {
  const { model, state, broken } = run;
  const steps = (broken === null ? successors(model, state) : [])
    .filter(({ outcome }) => isWithin(model, outcome.state))
    .map((step) => ({ ...step, before: state }));
  const plain = steps.filter(
    ({ action }) => !["at", "outcome", "crashAfter", "startEffects"].some((key) => key in action),
  );
  const atNodes = plain.flatMap((step) =>
    hasNoEffect(step) || isIdleTimeout(step) ? [] : (nodeMoveOf(step.action) ?? []),
  );
  const deliveries = plain.filter(
    (step): step is Delivery<V> =>
      step.action.kind === "deliver" && !model.listeners?.includes(step.action.to),
  );
  const offered = new Set([
    ...deliveries.map(({ action }) => action),
    ...atNodes.map(({ move }) => move.at(-1)),
  ]);
  return {
    broadcasts: broadcastsOf(run, deliveries),
    atNodes,
    others: steps.filter(({ action }) => !offered.has(action)),
  };
}

/**
 * The longest prefix of a saved game from which play can continue, without its empty moves. The game may be damaged, or come
 * from another version of the model.
 */
export function possibleMoves<V extends ProtocolTypes>(
  model: Model<V>,
  moves: readonly Script<V>[],
): readonly Script<V>[] {
  const kept: Script<V>[] = [];
  try {
    let run: BoardRun<V> | null = runOf(model);
    for (const move of moves) {
      for (const action of move) run &&= attempt(run, action);
      if (run === null) break;
      choicesIn(run);
      if (move.length > 0) kept.push(move);
    }
  } catch {
    // The game resumes before the move that throws. If the model is at fault, playing that move again raises the error.
  }
  return kept;
}

type Delivery<V extends ProtocolTypes> = Step<V> & { readonly action: { readonly kind: "deliver" } };

function broadcastsOf<V extends ProtocolTypes>(
  { steps }: BoardRun<V>,
  deliveries: readonly Delivery<V>[],
): readonly Broadcast<V>[] {
  const sent = steps.flatMap(({ outcome }) =>
    outcome.seen.flatMap(({ node, event }) => (event.kind === "send" ? dataKey([node, event.message]) : [])),
  );
  return [...Map.groupBy(deliveries, ({ action }) => dataKey([action.from, action.message]))]
    .map(([key, copies]) => {
      const { from, message } = copies[0]!.action;
      const receivers = copies.map(({ action }) => action.to).toSorted((a, b) => a - b);
      const ignoredBy = copies.filter(hasNoEffect).map(({ action }) => action.to);
      return { key, from, message, receivers, ignoredBy };
    })
    .toSorted((a, b) => sent.lastIndexOf(b.key) - sent.lastIndexOf(a.key));
}

/** A timeout that only uses up its timer. */
const isIdleTimeout = <V extends ProtocolTypes>({ action, before, outcome }: Step<V>): boolean =>
  action.kind === "timer" &&
  outcome.effects === 0 &&
  sameData(before.nodes[action.node]!.state, outcome.state.nodes[action.node]!.state);

function nodeMoveOf<V extends ProtocolTypes>(action: ScriptAction<V>): NodeMove<V> | null {
  if (!("node" in action)) return null;
  const { node, kind } = action;
  return { node, move: kind === "crash" ? [action, { kind: "restart", node, disk: "kept" }] : [action] };
}

/**
 * The move that delivers a message to some of its receivers, in order. It stops early at a violation.
 * @param withReplies whether what they send back is then delivered to the sender.
 */
export function deliver<V extends ProtocolTypes>(
  run: BoardRun<V>,
  { from, message }: Pick<Broadcast<V>, "from" | "message">,
  receivers: readonly NodeId[],
  withReplies: boolean,
): Script<V> {
  let after = run;
  for (const to of receivers) after = attempt(after, { kind: "deliver", from, to, message }) ?? after;
  for (const step of withReplies ? after.steps.slice(run.steps.length) : [])
    for (const reply of repliesIn(step, from)) after = attempt(after, reply) ?? after;
  return scriptOf(after).slice(run.steps.length);
}

/** A message that also goes to other nodes is a new broadcast, which the learner must be able to hold back. */
function repliesIn<V extends ProtocolTypes>({ outcome }: Step<V>, sender: NodeId): Script<V> {
  const sent = outcome.seen.flatMap(({ node, event }) =>
    event.kind === "send"
      ? [{ kind: "deliver" as const, from: node, to: event.to, message: event.message }]
      : [],
  );
  return sent.filter(({ message }) =>
    sent.every((copy) => copy.to === sender || !sameData(copy.message, message)),
  );
}
