import {
  milliseconds,
  seconds,
  unchanged,
  type Context,
  type Duration,
  type Effect,
  type Input,
  type NodeId,
  type Protocol,
  type StepResult,
  type Time,
} from "../../../protocols/core/index.ts";
import { decide } from "../../../course/scenarios/effects.ts";
import type { Scenario, SeededOptions } from "../../../course/scenarios/index.ts";
import { scenario, sentIn } from "../../../course/scenarios/scenario.ts";
import { crash, submit } from "../../../course/scenarios/schedule.ts";
import {
  answered,
  call,
  callAgain,
  callerAt,
  isAwaited,
  type Caller,
} from "../../../course/systems/client-server/index.ts";
import { withCall } from "../../../course/systems/shared.ts";
import {
  ask,
  ensemble,
  ping,
  serverOf,
  servers,
  type Clients,
  type Message,
  type ZnodeCommand,
  type ZooKeeper,
} from "../../../course/systems/zookeeper/node.ts";

export interface ElectionOptions extends SeededOptions {
  readonly candidates: number;
  readonly watches: WatchedNode;
}

export interface ElectionSummary {
  /** Each leader, and when it took over. */
  readonly leaders: readonly { readonly name: string; readonly since: Time }[];
  /** The time from the first leader's crash until the next leader took over. */
  readonly leaderless: Duration | null;
  /** The number of watch events sent after the crash. `questions` counts the reads that clients made after the crash. */
  readonly woken: number;
  readonly questions: number;
}

/** When the first leader crashes. */
export const leaderCrashesAt: Time = seconds(2);

/** Candidates join one after another. The first becomes the leader, and later crashes. */
export const clientElection: Scenario<ElectionOptions, ZooKeeper<Election>, ElectionSummary> = scenario({
  name: "client-election",
  title: "Clients elect a leader with ZooKeeper",
  defaults: { seed: 1, candidates: 5, watches: "previous" },
  story({ candidates: count, watches }) {
    const names = [
      ...Array.from({ length: servers }, (_, server) => `server ${server}`),
      ...Array.from({ length: count }, (_, candidate) => `client ${candidate}`),
    ];
    const first: NodeId = servers;
    return {
      protocol: ensemble(candidates(watches)),
      nodes: names,
      schedule: [
        ...Array.from({ length: count }, (_, index) =>
          submit(first + index, "stand", seconds(1) + milliseconds(50 * index)),
        ),
        crash(first, leaderCrashesAt),
      ],
      untilTime: leaderCrashesAt + seconds(1),
      summary(run) {
        const leaders = run.decisions.map(({ node, at }) => ({ name: names[node]!, since: at }));
        const next = leaders.find(({ since }) => since > leaderCrashesAt);
        const sent = sentIn(run.trace).flatMap(({ at, message }) =>
          at > leaderCrashesAt ? message.kind : [],
        );
        return {
          leaders,
          leaderless: next === undefined ? null : next.since - leaderCrashesAt,
          woken: sent.filter((kind) => kind === "event").length,
          questions: sent.filter((kind) => kind === "get-children" || kind === "watch").length,
        };
      },
    };
  },
});

/** Clients that elect a leader among themselves. */
export interface Election extends Clients {
  readonly state: Candidate;
  readonly request: "stand";
  readonly decision: "leads";
}

export interface Candidate {
  readonly caller: Caller<ZnodeCommand>;
  /** The path of the znode that this candidate created. */
  readonly own: string | null;
}

/** Which znode a candidate watches: the leader's, or the one just before its own. */
export type WatchedNode = "leader" | "previous";

type Result = StepResult<Candidate, Effect<Election>>;

const path = "/election/";

/**
 * Each candidate creates an ephemeral sequential znode, and the one with the lowest number leads. If each of
 * the others watches the znode before its own, a leader's failure wakes only one of them (section 2.4,
 * *Simple Locks without Herd Effect*).
 */
export function candidates(watches: WatchedNode): Protocol<Election> {
  return {
    name: "ZooKeeper",
    initial: (self) => ({ caller: callerAt(serverOf(self)), own: null }),
    step: (state, input, context) => step(state, input, context, watches),
  };
}

function step(
  state: Candidate,
  input: Input<Election>,
  { self, now }: Context,
  watches: WatchedNode,
): Result {
  const { caller } = state;
  if (input.kind === "request")
    return withCall(state, call(caller, { kind: "create", path, isSequential: true, owner: self }, now));
  if (input.kind === "timer" && input.timer === "call") return withCall(state, callAgain(caller, servers));
  return input.kind === "message"
    ? onMessage(state, input.message, self, watches)
    : { state, effects: ping() };
}

function onMessage(state: Candidate, message: Message, self: NodeId, watches: WatchedNode): Result {
  const getChildren = ask(self, { kind: "get-children", path });
  switch (message.kind) {
    case "reply":
      if (!isAwaited(state.caller, message)) return unchanged(state);
      return withCall({ ...state, own: message.result }, answered(state.caller), getChildren);
    case "children": {
      const rank = message.children.indexOf(state.own ?? "");
      if (rank === 0) return { state, effects: [decide("leads")] };
      // The candidate's znode is not listed: it has not reached this server yet, or the candidate's session has expired.
      if (rank === -1) return { state, effects: [] };
      const watched = message.children[watches === "leader" ? 0 : rank - 1]!;
      return { state, effects: [ask(self, { kind: "watch", path: watched })] };
    }
    case "version":
      // A null version means that the znode was deleted before the watch was set, so list the candidates again.
      return { state, effects: message.version === null ? [getChildren] : [] };
    case "event":
      return { state, effects: [getChildren] };
    default:
      return { state, effects: [] };
  }
}

/** The `spaceTime` options that show which clients are woken when the leader's session expires. */
export const wakingUp = (watches: ElectionOptions["watches"]) => ({
  title:
    watches === "leader" ? "Every candidate watches the leader" : "Each candidate watches its predecessor",
  from: leaderCrashesAt + milliseconds(165),
  to: leaderCrashesAt + milliseconds(188),
  words: { decision: () => "leads" },
  roles: zookeeperRoles,
  filter: ({ kind }: { readonly kind: string }) => kind in zookeeperRoles,
});

/** Classifies events, reads and replies, which determines their colours in space-time diagrams. */
export const zookeeperRoles = {
  event: { phase: "refusal", part: "question" },
  "get-children": { phase: "phase1", part: "question" },
  watch: { phase: "phase1", part: "question" },
  children: { phase: "phase1", part: "answer" },
  version: { phase: "phase1", part: "answer" },
} as const;
