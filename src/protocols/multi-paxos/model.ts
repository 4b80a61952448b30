import { committee, family } from "../core/family.ts";
import {
  isAbove,
  majority,
  nextBallot,
  nodes,
  sameBallot,
  type Ballot,
  type Effect,
  type Protocol,
  type StateMachine,
} from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { logModel, reduced, type CommonBounds } from "../properties/log/model.ts";
import { payments, wardLedger } from "../services/index.ts";
import { commandsIn } from "./values.ts";
import { logEventIn } from "./observers.ts";
import { multiPaxos } from "./node.ts";
import { multiPaxosPhrases } from "./phrases.ts";
import type { Configuration, MultiPaxos, Role } from "./vocabulary.ts";

/**
 * Three nodes replicate a ledger. There is one command per slot, and the commands are dealt out in turn to the nodes that may
 * lead.
 */
export const multiPaxosFamily = family({
  name: "multi-paxos",
  title: "Multi-Paxos: three nodes replicate a ledger",
  knobs: [
    { name: "slots", meaning: "maximum length of the log", byDefault: 2, min: 1, max: 3 },
    { name: "proposers", meaning: "nodes that may lead", byDefault: 2, min: 1, max: 3 },
    { name: "ballots", meaning: "number of ballots", byDefault: 2, min: 1, max: 6 },
    { name: "crashes", meaning: "maximum crashes per run; nodes may restart", byDefault: 1, min: 0, max: 3 },
  ],
  model({ slots, proposers, ballots, crashes }) {
    const quorums = majority(nodes(3));
    const model = multiPaxosModel({
      protocol: multiPaxos({
        quorums,
        service: wardLedger,
        batch: { size: 1 },
        window: slots,
        isSticky: false,
      }),
      nodes: committee.slice(0, 3),
      slots,
      asked: payments.slice(0, slots).map((command, index) => ({ node: index % proposers, command })),
      ballots: nodes(ballots).map((index) => ({
        round: Math.floor(index / proposers) + 1,
        node: index % proposers,
      })),
      crashes,
      states: "essential, nacks unsaid",
    });
    return { ...model, phrases: multiPaxosPhrases };
  },
});

/** Limits the number of slots and leaders, so that a search can cover every order of events. */
export interface LogBounds<S, C, R> extends CommonBounds<C> {
  /** To keep the search exhaustive, use one command per slot, a window as long as the log, and no leader stickiness. */
  readonly protocol: Protocol<MultiPaxos<S, C, R>>;
  readonly slots: number;
  /** The ballots with which nodes may campaign. */
  readonly ballots: readonly Ballot[];
  /**
   * `essential` merges states that differ only in ways that cannot affect the log (see `reduceMultiPaxos` below). That
   * gives a hundred times fewer states, but less readable runs. The default is `all`.
   */
  readonly states?: "all" | "essential" | "essential, nacks unsaid";
}

/**
 * A model of Multi-Paxos within the given bounds. It omits heartbeats, forwarded commands and retransmissions, which
 * hides no safety violation because any message may be delayed forever. As a consequence, only a node that leads at
 * some point can receive a command.
 */
export function multiPaxosModel<S, C, R>(bounds: LogBounds<S, C, R>): Model<MultiPaxos<S, C, R>> {
  type V = MultiPaxos<S, C, R>;
  const { protocol, slots, ballots, crashes = 0, states = "all" } = bounds;
  const isReduced = states !== "all";
  const small = withoutLivenessMessages(protocol);
  const highest = ballots.reduce((a, b) => (isAbove(a, b) ? a : b));
  return {
    protocol: isReduced
      ? reduceMultiPaxos(small, ballots, states === "essential" ? "said" : "unsaid")
      : small,
    ...logModel<V>(bounds, logEventIn),
    sometimes: goals(bounds),
    ...(!isReduced && {
      crashes: { most: crashes, strikes: "within steps" },
      requestOrder: "any",
      deadMessages: "left out",
    }),
    within: {
      name: `${slots === 1 ? "1 slot" : `${slots} slots`}, ballots ${ballots.map(({ round, node }) => `${round}.${node}`).join(", ")}`,
      state: ({ promised, replica }) =>
        replica.next <= slots && (promised === null || !isAbove(promised, highest)),
      message: (message) =>
        message.kind !== "prepare" || ballots.some((ballot) => sameBallot(ballot, message.ballot)),
    },
  };
}

/** The kinds of messages that are needed only for liveness. */
const livenessMessages: readonly string[] = ["heartbeat", "alive", "missing", "forward"];

function withoutLivenessMessages<S, C, R>(
  protocol: Protocol<MultiPaxos<S, C, R>>,
): Protocol<MultiPaxos<S, C, R>> {
  const isEssential = (effect: Effect<MultiPaxos<S, C, R>>): boolean => {
    if (effect.kind === "send") return !livenessMessages.includes(effect.message.kind);
    return effect.kind !== "set-timer" || effect.timer === "election";
  };
  return {
    ...protocol,
    step(state, input, context) {
      const { state: next, effects } = protocol.step(state, input, context);
      return { state: next, effects: effects.filter(isEssential) };
    },
  };
}

/** Events that an exhaustive search must reach, to show that the model is not vacuous. */
function goals<S, C, R>({
  slots,
  asked,
  ballots,
}: LogBounds<S, C, R>): readonly Sometimes<MultiPaxos<S, C, R>>[] {
  const applied: Sometimes<MultiPaxos<S, C, R>> = {
    name: "every slot is applied",
    event: (_node, event) =>
      event.kind === "decide" && event.decision.kind === "applied" && event.decision.slot === slots - 1,
  };
  const adopted: Sometimes<MultiPaxos<S, C, R>> = {
    name: "a leader adopts what was proposed at a lower ballot",
    event: (node, event) =>
      event.kind === "send" &&
      event.message.kind === "accept" &&
      commandsIn(event.message.value).some(({ client }) => asked[client]?.node !== node),
  };
  return ballots.length > 1 ? [applied, adopted] : [applied];
}

/**
 * Reduces the state space of Multi-Paxos for a model without heartbeats, catch-up requests, forwarded commands or leader
 * stickiness, in which nodes use only the listed ballots. None of the omissions can hide a violation of a log property:
 *
 * - *Nacks*, if `nacks` is "unsaid". A nack makes a leader or candidate step down and raises its promise. So does the
 *   prepare request for the higher ballot, which is in flight to the same node, and whose promise may be delayed forever.
 *   Until one of them arrives, a leader whose proposals are rejected has no effect on the others. (A leader that wrongly
 *   carries on after that prepare request is detected only with nacks.)
 * - *The leader that a follower knows, and `isPatient`.* The former affects only forwarding and stickiness. The latter
 *   ends when the election timer first fires, which may happen at any moment, and the second expiry starts a campaign.
 *   Here the first expiry does so.
 * - *The election timers of nodes that would campaign with other ballots* lead only to states outside the bounds.
 * - *Replies to clients* are not read by any log property.
 */
function reduceMultiPaxos<S, C, R>(
  protocol: Protocol<MultiPaxos<S, C, R>>,
  ballots: readonly Ballot[],
  nacks: "said" | "unsaid",
): Protocol<MultiPaxos<S, C, R>> {
  return reduced(protocol, {
    omitted: nacks === "said" ? [] : ["nack"],
    normalise: (state) => ({ ...state, role: normalise(state.role) }),
    timer: "election",
    mayTimeOut({ role, promised }, { self }) {
      const next = nextBallot(self, promised);
      return role.kind !== "leading" && ballots.some((ballot) => sameBallot(ballot, next));
    },
  });
}

const normalise = <C>(role: Role<C>): Role<C> =>
  role.kind === "following" ? { kind: "following", leader: null, isPatient: false } : role;

/** A state machine that concatenates its commands, which makes counterexamples easy to read. */
const notes: StateMachine<string, string, string> = {
  name: "notes",
  initial: "",
  apply: (pages, line) => ({ state: `${pages} ${line}`.trim(), result: "noted" }),
};

type Notes = MultiPaxos<string, string, string>;

export interface ShortLog {
  readonly slots: number;
  /** By default equal to `slots`. */
  readonly window?: number;
  readonly crashes?: number;
  /** Whether the model includes a membership change, in which Dadar replaces Andheri. */
  readonly isDadarJoining?: boolean;
  /** Replaces some rules of the protocol. */
  readonly rules?: NonNullable<Configuration<string, string, string>["rules"]>;
}

/** A log with a few slots, in which Bandra and Kurla each receive one command and may each campaign once. */
export function shortLogModel({
  slots,
  window = slots,
  crashes = 0,
  isDadarJoining = false,
  rules = {},
}: ShortLog): Model<Notes> {
  const model = multiPaxosModel<string, string, string>({
    protocol: multiPaxos<string, string, string>({
      quorums: majority(nodes(3)),
      service: notes,
      batch: { size: 1 },
      window,
      isSticky: false, // Any node may be asked for a promise at any time.
      rules,
    }),
    nodes: committee.slice(0, isDadarJoining ? 4 : 3),
    slots,
    asked: [
      { node: 0, command: "drains" },
      { node: 1, command: "pumps" },
    ],
    ballots: [
      { round: 1, node: 0 },
      { round: 1, node: 1 },
    ],
    crashes,
    ...(isDadarJoining ? { states: "essential, nacks unsaid" as const } : {}),
  });
  if (!isDadarJoining) return model;
  const membership = { kind: "majority" as const, nodes: [0, 1, 3] };
  const change = { kind: "reconfigure" as const, number: 1, membership };
  return { ...model, requests: [{ node: 0, request: change }, ...(model.requests ?? [])] };
}
