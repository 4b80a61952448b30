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
  type Service,
} from "../core/index.ts";
import type { Model, Sometimes } from "../core/model.ts";
import { logModel, reduced, type CommonBounds } from "../properties/log/model.ts";
import { payments, wardLedger } from "../services/index.ts";
import { commandsIn } from "./values.ts";
import { logEventIn } from "./observers.ts";
import { multiPaxos } from "./node.ts";
import { multiPaxosPhrases } from "./phrases.ts";
import type { Configuration, MultiPaxos, Role } from "./vocabulary.ts";

/** Three wards with one ledger. There are as many commands as slots, and the leaders receive them in turn. */
export const multiPaxosFamily = family({
  name: "multi-paxos",
  title: "Multi-Paxos: three wards with one account book, slot by slot",
  knobs: [
    { name: "slots", meaning: "how long the log may grow", usual: 2, least: 1, most: 3 },
    { name: "proposers", meaning: "nodes that may lead", usual: 2, least: 1, most: 3 },
    { name: "ballots", meaning: "how many ballots may be led", usual: 2, least: 1, most: 6 },
    { name: "crashes", meaning: "crashes in a run, each with a restart", usual: 1, least: 0, most: 3 },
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
      asked: payments.slice(0, slots).map((command, nth) => ({ node: nth % proposers, command })),
      ballots: nodes(ballots).map((nth) => ({
        round: Math.floor(nth / proposers) + 1,
        node: nth % proposers,
      })),
      crashes,
      states: "essential, nacks unsaid",
    });
    return { ...model, phrases: multiPaxosPhrases };
  },
});

/** A model with few slots and few leaders, so that a search can try all orders of events. */
export interface LogBounds<S, C, R> extends CommonBounds<C> {
  /** For a complete search: one command in each slot, a window as long as the log, and no leader stickiness. */
  readonly protocol: Protocol<MultiPaxos<S, C, R>>;
  readonly slots: number;
  /** The ballots that may be led. */
  readonly ballots: readonly Ballot[];
  /**
   * `essential` merges states that differ only in what cannot break the log (see `essence` below).
   * There are a hundred times fewer, but they are not meant for readers. The default is all states.
   */
  readonly states?: "all" | "essential" | "essential, nacks unsaid";
}

/**
 * A model of Multi-Paxos within the given bounds. It omits heartbeats, forwarded commands and retransmissions, which
 * hides no safety violation because any message may be delayed for ever. As a consequence, only a node that leads at
 * some point can receive a command.
 */
export function multiPaxosModel<S, C, R>(bounds: LogBounds<S, C, R>): Model<MultiPaxos<S, C, R>> {
  type V = MultiPaxos<S, C, R>;
  const { protocol, slots, ballots, crashes = 0, states = "all" } = bounds;
  const isReduced = states !== "all";
  const small = withoutHelp(protocol);
  const highest = ballots.reduce((a, b) => (isAbove(a, b) ? a : b));
  return {
    protocol: isReduced ? essence(small, ballots, states === "essential" ? "said" : "unsaid") : small,
    ...logModel<V>(bounds, logEventIn),
    sometimes: expected(bounds),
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

/** What is only needed for progress. */
const helpful: readonly string[] = ["heartbeat", "alive", "missing", "forward"];

function withoutHelp<S, C, R>(protocol: Protocol<MultiPaxos<S, C, R>>): Protocol<MultiPaxos<S, C, R>> {
  const isEssential = (effect: Effect<MultiPaxos<S, C, R>>): boolean => {
    if (effect.kind === "send") return !helpful.includes(effect.message.kind);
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

/** What must have happened at least once in a complete search. */
function expected<S, C, R>({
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
 * Multi-Paxos with far fewer states, for a model with these limits: no heartbeat, question or forwarded
 * command arrives, no node prefers its present leader, and nodes lead only these ballots. Each part that is
 * left out cannot hide a violation of the log:
 *
 * - *Nacks*, if `nacks` is "unsaid". A nack ends the role of a leader or candidate and raises its promise. The
 *   prepare of the higher ballot, which is in flight to the same node, does so too; it also sends a promise,
 *   which may be delayed for ever. Until one of them arrives, a leader that nobody accepts does nothing that
 *   others notice. (A leader that goes on after that prepare is found only with nacks.)
 * - *The leader that a follower knows, and its patience.* The first affects only forwarding and the preference
 *   for a leader. The second ends with the first ring of the election timer, which may come at any moment; the
 *   second ring starts a campaign. Here the first ring does so.
 * - *Election timers of nodes that would campaign at other ballots*: outside the bounds.
 * - *Answers to clients*: no property of logs reads them.
 */
function essence<S, C, R>(
  protocol: Protocol<MultiPaxos<S, C, R>>,
  ballots: readonly Ballot[],
  nacks: "said" | "unsaid",
): Protocol<MultiPaxos<S, C, R>> {
  return reduced(protocol, {
    unsaid: nacks === "said" ? [] : ["nack"],
    plain: (state) => ({ ...state, role: plain(state.role) }),
    patience: "election",
    mayGiveUp({ role, promised }, { self }) {
      const next = nextBallot(self, promised);
      return role.kind !== "leading" && ballots.some((ballot) => sameBallot(ballot, next));
    },
  });
}

const plain = <C>(role: Role<C>): Role<C> =>
  role.kind === "following" ? { kind: "following", leader: null, isPatient: false } : role;

/** A service whose whole state is the text of its commands, so that a counterexample can be read. */
const notes: Service<string, string, string> = {
  name: "notes",
  initial: "",
  apply: (pages, line) => ({ state: `${pages} ${line}`.trim(), result: "noted" }),
};

type Notes = MultiPaxos<string, string, string>;

export interface ShortLog {
  readonly slots: number;
  /** By default as many slots as the log has. */
  readonly window?: number;
  readonly crashes?: number;
  /** Whether the members change: Dadar replaces Andheri. */
  readonly isDadarJoining?: boolean;
  /** Replaces some rules of the protocol. */
  readonly rules?: NonNullable<Configuration<string, string, string>["rules"]>;
}

/** A log of a few slots. Bandra and Kurla get one command each, and may lead one ballot each. */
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
