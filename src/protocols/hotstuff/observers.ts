import type { Group } from "../byzantine/group.ts";
import {
  emptyArray,
  flexible,
  formatData,
  itemAt,
  nodes,
  sameData,
  withItem,
  type Ballot,
  type Property,
  type SparseArray,
} from "../core/index.ts";
import { commandLens, commandSessions, messageLens } from "../core/parts.ts";
import type { View } from "./blocks.ts";
import type { Decision, Message } from "./messages.ts";
import { hotStuffMessages } from "./phrases.ts";
import type { HotStuff } from "./vocabulary.ts";

/** Maps a decision to a log event, for the properties of replicated logs. A block's height is its slot. */
export function logEventIn<C, R>(decision: Decision<C, R>) {
  if (decision.kind === "answered") return null;
  const { kind, slot, view, commands, executed } = decision;
  return { kind, slot, executed, entry: { view, commands, executed } };
}

/** The session lens of HotStuff, which extracts the commands of clients and their results. */
export const sessionsOf = <C, R>() => commandSessions<C, Decision<C, R>>();

/** Extracts the commands that clients submit and that nodes execute. */
export function askedAndExecuted<C, R>() {
  return {
    asked: sessionsOf<C, R>().asked,
    executed: (decision: Decision<C, R>) => (decision.kind === "applied" ? decision.executed : null),
  };
}

interface Executed {
  /** The commands that were first executed at each height, by any node. */
  readonly chain: SparseArray<readonly unknown[]>;
  readonly problem: string | null;
}

/** Log agreement in terms of blocks: no two nodes execute different commands at the same height. */
export function sameBlocks<S, C, R>(): Property<HotStuff<S, C, R>, Executed> {
  return {
    name: "all execute the same blocks",
    initial: { chain: emptyArray, problem: null },
    watches: ["decide"],
    observe(memory, node, event) {
      if (event.kind !== "decide" || event.decision.kind !== "applied") return memory;
      const { slot, commands } = event.decision;
      const mine = commands.map(({ command }) => command);
      const known = itemAt(memory.chain, slot);
      if (known === null) return { ...memory, chain: withItem(memory.chain, slot, mine) };
      if (sameData(known, mine)) return memory;
      const [own, other] = [mine, known].map(
        (list) => list.map((command) => formatData(command)).join(" and ") || "nothing",
      );
      const ordinal = slot === 0 ? "first" : `as number ${slot + 1}`;
      return {
        ...memory,
        problem: `node ${node} executes ${own} ${ordinal}, but another node executes ${other}`,
      };
    },
    violation: ({ problem }) => problem,
  };
}

/**
 * The monitoring lens of Chained HotStuff, which reports views as ballots. Leaders rotate, so none of them campaigns.
 *
 * @param tenure - the number of consecutive views that each leader holds, as in the protocol's options.
 */
export function hotStuffMonitoring<C, R>(group: Group, tenure = 1) {
  type ProtocolMessage = Message<C, R>;
  const ballotOf = (view: View): Ballot => ({ round: view, node: Math.floor(view / tenure) % group.nodes });
  return {
    quorums: flexible(nodes(group.nodes), { phase1: group.quorum, phase2: group.quorum }),
    ...commandLens,
    ...messageLens(hotStuffMessages),
    campaign: () => null,
    leads: (message: ProtocolMessage) => (message.kind === "generic" ? ballotOf(message.block.view) : null),
    // No timer is specific to followers, because leaders run the view timer too.
    isFollowersTimer: () => false,
    isRepeat: ({ kind }: ProtocolMessage, timer: HotStuff["timer"]) => timer !== "view" || kind === "forward",
    vote: (message: ProtocolMessage) => {
      switch (message.kind) {
        case "new-view":
          return { phase: 1 as const, ballot: ballotOf(message.view), slot: null };
        case "vote":
          return { phase: 2 as const, ballot: ballotOf(message.view), slot: null };
        default:
          return null;
      }
    },
    votesSilently: true,
    refusal: () => null,
  };
}
