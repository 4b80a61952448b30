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

/**
 * Three wards with one ledger. Each of them may start an election. They take turns as leader and as receiver of
 * commands.
 */
export const zabFamily = family({
  name: "zab",
  title: "Zab: three wards with one account book, transaction by transaction",
  knobs: [
    { name: "slots", meaning: "transactions that clients ask for", usual: 2, least: 1, most: 3 },
    { name: "proposers", meaning: "nodes that may lead, in turn", usual: 2, least: 1, most: 3 },
    { name: "ballots", meaning: "how many elections a node may take part in", usual: 2, least: 1, most: 4 },
    { name: "crashes", meaning: "crashes in a run, each with a restart", usual: 0, least: 0, most: 3 },
  ],
  model({ slots, proposers, ballots, crashes }) {
    const model = zabModel({
      protocol: zab({ processes: 3, service: wardLedger }),
      nodes: committee.slice(0, 3),
      leaders: nodes(ballots).map((nth) => nth % proposers),
      asked: payments
        .slice(0, slots)
        .map((command, nth) => ({ node: nth % Math.min(proposers, ballots), command })),
      impatient: nodes(3),
      crashes,
    });
    return { ...model, phrases: zabPhrases };
  },
});

/** A model with a short history and few rounds, so that a search can try all orders of events. */
export interface ZabBounds<S, C, R> extends CommonBounds<C>, Oracle {
  /** Among three processes. */
  readonly protocol: Protocol<Zab<S, C, R>>;
  /**
   * The commands of client 0, client 1, …, and the process that receives each of them once. It must lead at
   * some time.
   */
  readonly asked: readonly { readonly node: NodeId; readonly command: C }[];
}

/**
 * Zab with all orders of events within these bounds. Messages may overtake each other here, though the paper's
 * channels keep their order.
 */
export function zabModel<S, C, R>(bounds: ZabBounds<S, C, R>): Model<Zab<S, C, R>> {
  type V = Zab<S, C, R>;
  const { protocol, leaders } = bounds;
  return {
    protocol: zabEssence(protocol, bounds),
    ...logModel<V>(bounds, logEventIn),
    sometimes: expected(bounds),

    within: {
      name: `elections of ${leaders.join(", then ")}`,
      state: ({ round }) => round <= leaders.length,
    },
  };
}

/** What must have happened at least once in a complete search. */
function expected<S, C, R>({ leaders, asked }: ZabBounds<S, C, R>): readonly Sometimes<Zab<S, C, R>>[] {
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
  /** For each round of election, beginning with round 1, the leader that it names. */
  readonly leaders: readonly NodeId[];
  /** The processes that may give up their leader, or as leader their followers. */
  readonly impatient: readonly NodeId[];
}

/**
 * Zab with far fewer states, for a model without repeated or forwarded messages. Each part that
 * is left out cannot hide a violation of the history:
 *
 * - *Elections.* The paper only needs an oracle that names some leader, and safety must not depend on its
 *   choice. Here a process that gives up its leader learns at once whom to follow in the next round. The oracle
 *   may name this process itself even if no other follows it, which is more than an election allows. A process
 *   that looks for a leader takes part in nothing.
 * - *Pings.* They commit as commits do, make processes follow as the oracle does, and let a leader without a
 *   quorum give up. Here it may give up at any moment.
 * - *The messages of a finished phase, the processes that a leader has heard from, and the messages that it
 *   considers lost.*
 * - *Forwarded requests and answers to clients*: no property of histories reads them.
 */
function zabEssence<S, C, R>(protocol: Protocol<Zab<S, C, R>>, oracle: Oracle): Protocol<Zab<S, C, R>> {
  type V = Zab<S, C, R>;
  const toldWhom: Protocol<V>["step"] = (state, input, context) => {
    const transition = protocol.step(input.kind === "timer" ? givingUp(state) : state, input, context);
    const answer = answerOf(oracle, transition.state, context);
    if (answer === null) return transition;
    const found = protocol.step(transition.state, answer, context);
    return { state: found.state, effects: [...transition.effects, ...found.effects] };
  };
  return reduced(
    { ...protocol, step: toldWhom },
    {
      unsaid: ["notification", "ping", "pong", "request"],
      plain: (state, { self }) => ({ ...state, role: plain(state.role, self) }),
      patience: "election",
      mayGiveUp: ({ round }, { self }) => round < oracle.leaders.length && oracle.impatient.includes(self),
    },
  );
}

/** An established leader gives up only after some silence. Here, one ring of its timer is enough. */
function givingUp<S, C, R>(state: ProcessState<S, C, R>): ProcessState<S, C, R> {
  const { role } = state;
  return role.kind === "leading" ? { ...state, role: { ...role, phase: "discovery" } } : state;
}

/**
 * Another process votes for the same leader as the oracle. With the process's own vote, that is a quorum of
 * three.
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

function plain<S, C, R>(role: Role<S, C, R>, self: NodeId): Role<S, C, R> {
  if (role.kind !== "leading") return role;
  const rest = { ...role, heard: [self], unheard: 0, sentBefore: 0 };
  return role.phase === "discovery" ? rest : { ...rest, epochs: emptyArray, acknowledged: [] };
}
