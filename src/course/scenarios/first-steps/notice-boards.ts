import {
  broadcast,
  compareBallots,
  formatBallot,
  milliseconds,
  nodes,
  unchanged,
  type Ballot,
  type NodeId,
  type Phrasebook,
  type Picture,
  type Protocol,
} from "../../../protocols/core/index.ts";
import { agreement } from "../../../protocols/properties/index.ts";
import type { Run, Scheduled } from "../../../engine/sim/index.ts";
import { decide } from "../effects.ts";
import { ballotOf } from "../learner-functions.ts";
import { simulateCommittee, submit } from "../schedule.ts";

/** Each node has a notice board that holds one value: the one with the highest ballot so far (lesson 00). */
export interface NoticeBoards {
  readonly state: { readonly board: Notice | null };
  readonly message: Notice;
  readonly request: Notice | { readonly kind: "carry it out" };
  readonly persisted: never;
  readonly timer: never;
  readonly decision: { readonly value: string };
}

interface Notice {
  readonly kind: "notice";
  readonly ballot: Ballot;
  readonly value: string;
}

/** Whether ballot `a` is higher than ballot `b`. */
export type IsHigher = (a: Ballot, b: Ballot) => boolean;

const noticePhrases: Phrasebook<NoticeBoards> = {
  label: ({ ballot, value }) => `${value}, ${formatBallot(ballot)}`,
  letter: ({ ballot, value }) => `the value “${value}” with ballot ${formatBallot(ballot)}`,
  act: ({ ballot, value }) => `sends “${value}” with ballot ${formatBallot(ballot)}`,
  wish: (request) => (request.kind === "notice" ? `to send “${request.value}”` : "to act on its value"),
  occasion: (kind, ward) => (kind === "notice" ? `${ward} has a value to propose` : `${ward} stops waiting`),
  decision: ({ value }) => `decides “${value}”`,
  card: {
    disk: () => ({}),
    memory: ({ board }) => ({
      "highest so far": board === null ? "nothing" : `${board.value}, ${formatBallot(board.ballot)}`,
    }),
  },
};

const noticePicture: Picture<NoticeBoards> = {
  disk: () => ({}),
  memory: ({ board }) => ({
    "highest so far":
      board === null ? { token: null } : { token: board.value, at: formatBallot(board.ballot) },
  }),
  face: ({ ballot, value }) => ({
    word: "proposal",
    glyphs: [{ badge: formatBallot(ballot) }, { token: value }],
  }),
  obstacles: ({ state: { board }, message: { ballot } }) => [
    board !== null &&
      byNumbers(board.ballot, ballot) && {
        text: `${formatBallot(ballot)} is below my highest ballot, ${formatBallot(board.ballot)}.`,
        label: "highest so far",
        without: { state: { board: null } },
      },
  ],
};

function noticeBoards(isHigher: IsHigher): Protocol<NoticeBoards> {
  return {
    name: "notice boards",
    initial: () => ({ board: null }),
    phrases: { ...noticePhrases, picture: noticePicture },
    step(state, input) {
      if (input.kind === "request") {
        const { request } = input;
        if (request.kind === "notice") return { state, effects: broadcast(nodes(nodeCount), request) };
        if (state.board === null) return unchanged(state);
        return { state, effects: [decide({ value: state.board.value })] };
      }
      if (input.kind !== "message") return unchanged(state);
      const { message } = input;
      const { board } = state;
      return unchanged(board === null || isHigher(message.ballot, board.ballot) ? { board: message } : state);
    },
  };
}

const nodeCount = 3;
const pumps = (ballot: Ballot): Notice => ({ kind: "notice", ballot, value: "pumps" });
const drains = (ballot: Ballot): Notice => ({ kind: "notice", ballot, value: "drains" });

/**
 * Bandra broadcasts "drains" and Kurla broadcasts "pumps", each with the given ballot. At 60 ms every node
 * acts on the value on its board. `delay` holds up Kurla's message to Andheri.
 */
function twoNotices(
  isHigher: IsHigher,
  forDrains: Ballot,
  forPumps: Ballot,
  { pumpsAt = 0, delay = 0 } = {},
): Run<NoticeBoards> {
  const ask = (ms: number, node: NodeId, request: NoticeBoards["request"]): Scheduled<NoticeBoards> =>
    submit(node, request, milliseconds(ms));
  return simulateCommittee<NoticeBoards>(nodeCount, {
    protocol: noticeBoards(isHigher),
    schedule: [
      ask(pumpsAt, 1, pumps(forPumps)),
      ask(5, 0, drains(forDrains)),
      ...nodes(nodeCount).map((node) => ask(60, node, { kind: "carry it out" })),
    ],
    messageFaults: delay === 0 ? [] : [{ from: 1, to: 2, message: pumps(forPumps), delay }],
    properties: [agreement<NoticeBoards>()],
  });
}

const byNumbers: IsHigher = (a, b) => compareBallots(a, b) > 0;

/** Tabulates the values that three nodes act on when they compare ballots with `isHigher`. */
export function boardsWith(isHigher: IsHigher): readonly Readonly<Record<string, string>>[] {
  const pairs = [
    [ballotOf(2, 0), ballotOf(1, 1)],
    [ballotOf(1, 0), ballotOf(1, 1)],
    [ballotOf(10, 0), ballotOf(9, 1)],
  ] as const;
  return pairs.map(([forDrains, forPumps]) => {
    const { decisions } = twoNotices(isHigher, forDrains, forPumps);
    const values = [...new Set(decisions.map(({ decision }) => decision.value))];
    const higher = byNumbers(forDrains, forPumps) ? "drains" : "pumps";
    const verdict = values[0] === higher ? "the higher ballot won" : "the lower ballot won!";
    return {
      "the drains have": formatBallot(forDrains),
      "the pumps have": formatBallot(forPumps),
      "carried out": values.join(" and "),
      verdict: values.length > 1 ? "two values!" : verdict,
    };
  });
}
