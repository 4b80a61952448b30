import { committee, family } from "../core/family.ts";
import { emptyArray, nodes, type Context, type Input, type NodeId, type Protocol } from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { logModel, reduced, type CommonBounds } from "../properties/log/model.ts";
import { payments, wardLedger } from "../services/index.ts";
import { logEventIn } from "./observers.ts";
import { noZxid } from "./messages.ts";
import { zab } from "./node.ts";
import { zabPhrases } from "./phrases.ts";
import type { ProcessState, Role, Zab } from "./vocabulary.ts";

/** Three processes replicate a ledger. Any of them may start an election, and the leaders receive the commands in turn. */
export const zabFamily = family({
  name: "zab",
  title: "Zab: three processes replicate a ledger",
  knobs: [
    { name: "slots", meaning: "number of transactions", byDefault: 2, min: 1, max: 3 },
    { name: "proposers", meaning: "processes that take turns as leader", byDefault: 2, min: 1, max: 3 },
    { name: "ballots", meaning: "number of election rounds", byDefault: 2, min: 1, max: 4 },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 0, min: 0, max: 3 },
  ],
  model({ slots, proposers, ballots, crashes }) {
    const model = zabModel({
      protocol: zab({ processes: 3, service: wardLedger }),
      nodes: committee.slice(0, 3),
      leaders: nodes(ballots).map((index) => index % proposers),
      asked: payments
        .slice(0, slots)
        .map((command, index) => ({ node: index % Math.min(proposers, ballots), command })),
      impatient: nodes(3),
      crashes,
    });
    return { ...model, phrases: zabPhrases };
  },
});

/** Limits the history and the number of elections, so that a search can cover every order of events. */
export interface ZabBounds<S, C, R> extends CommonBounds<C>, Oracle {
  /** An instance of Zab with three processes. */
  readonly protocol: Protocol<Zab<S, C, R>>;
  /** One command for each client, with the process to which it is submitted, once. That process must lead at some point. */
  readonly asked: readonly { readonly node: NodeId; readonly command: C }[];
}

/** A model of Zab within the given bounds. Its network may reorder messages, although the paper assumes FIFO channels. */
export function zabModel<S, C, R>(bounds: ZabBounds<S, C, R>): Model<Zab<S, C, R>> {
  type V = Zab<S, C, R>;
  const { protocol, leaders } = bounds;
  return {
    protocol: reduceZab(protocol, bounds),
    ...logModel<V>(bounds, logEventIn),
    sometimes: goals(bounds),

    within: {
      name: `elections of ${leaders.join(", then ")}`,
      state: ({ round }) => round <= leaders.length,
    },
  };
}

/** Events that an exhaustive search must reach, to show that the model is not vacuous. */
function goals<S, C, R>({ leaders, asked }: ZabBounds<S, C, R>): readonly Sometimes<Zab<S, C, R>>[] {
  type V = Zab<S, C, R>;
  const delivered: Sometimes<V> = {
    name: "every transaction is delivered",
    event: (_, event) =>
      event.kind === "decide" &&
      event.decision.kind === "delivered" &&
      event.decision.place === asked.length - 1,
  };
  const carried: Sometimes<V> = {
    name: "a later epoch begins with a transaction of an earlier one",
    event: (_, event) =>
      event.kind === "send" &&
      event.message.kind === "newleader" &&
      event.message.epoch > 1 &&
      event.message.history.length > 0,
  };
  return leaders.length > 1 ? [delivered, carried] : [delivered];
}

/** The leader oracle of phase 0. */
interface Oracle {
  /** The leader that the oracle names in each election round, starting with round 1. */
  readonly leaders: readonly NodeId[];
  /** The processes that may time out, and so abandon their leader or step down. */
  readonly impatient: readonly NodeId[];
}

/**
 * Reduces Zab's state space for a model without retransmitted or forwarded messages. None of the omissions can hide a
 * violation of a log property:
 *
 * - *Elections.* The paper needs only an oracle that names some leader, and safety must not depend on its choice. Here a
 *   process that times out learns at once whom to follow in the next round. The oracle may name the process itself even
 *   if no other follows it, which is more than an election allows. A process without a leader takes part in nothing.
 * - *Pings.* They commit like COMMIT, recruit followers like the oracle, and make a leader without a quorum step down,
 *   which here it may do at any moment.
 * - *The messages of a finished phase, and the leader's record of responsive processes and lost messages* are not read
 *   again.
 * - *Forwarded requests and replies to clients* are not read by any log property.
 */
function reduceZab<S, C, R>(protocol: Protocol<Zab<S, C, R>>, oracle: Oracle): Protocol<Zab<S, C, R>> {
  type V = Zab<S, C, R>;
  const stepWithOracle: Protocol<V>["step"] = (state, input, context) => {
    const transition = protocol.step(input.kind === "timer" ? readyToStepDown(state) : state, input, context);
    const answer = answerOf(oracle, transition.state, context);
    if (answer === null) return transition;
    const found = protocol.step(transition.state, answer, context);
    return { state: found.state, effects: [...transition.effects, ...found.effects] };
  };
  return reduced(
    { ...protocol, step: stepWithOracle },
    {
      omitted: ["notification", "ping", "pong", "request"],
      normalise: (state, { self }) => ({ ...state, role: normalise(state.role, self) }),
      timer: "election",
      mayTimeOut: ({ round }, { self }) => round < oracle.leaders.length && oracle.impatient.includes(self),
    },
  );
}

/** Lets an established leader step down as soon as its election timer fires, rather than after several heartbeats. */
function readyToStepDown<S, C, R>(state: ProcessState<S, C, R>): ProcessState<S, C, R> {
  const { role } = state;
  return role.kind === "leading" ? { ...state, role: { ...role, phase: "discovery" } } : state;
}

/**
 * The oracle's answer, in the form of another process's vote for the leader. This process adopts that vote as its own, which
 * makes a majority of two out of three.
 */
function answerOf<S, C, R>(
  { leaders }: Oracle,
  { role, round }: ProcessState<S, C, R>,
  { self }: Context,
): Input<Zab<S, C, R>> | null {
  const node = leaders[round - 1];
  if (role.kind !== "looking" || node === undefined) return null;
  const vote = { node, epoch: Number.MAX_SAFE_INTEGER, last: noZxid };
  return { kind: "message", from: self === 0 ? 1 : 0, message: { kind: "notification", round, vote } };
}

function normalise<S, C, R>(role: Role<S, C, R>, self: NodeId): Role<S, C, R> {
  if (role.kind !== "leading") return role;
  const rest = { ...role, heard: [self], unheard: 0, sentBefore: 0 };
  return role.phase === "discovery" ? rest : { ...rest, epochs: emptyArray, acknowledged: [] };
}
