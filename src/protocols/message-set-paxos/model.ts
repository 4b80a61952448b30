import type { Family } from "../core/family.ts";
import type { MessageSetSpec } from "../core/message-set.ts";
import { subsetsOfSize } from "../core/subsets.ts";

export const messageSetPaxosFamily: Family = {
  name: "message-set-paxos",
  title: "Paxos as Lamport specifies it in TLA+, with a set of messages",
  knobs: [
    { name: "nodes", meaning: "acceptors", byDefault: 3, min: 1, max: 5 },
    { name: "ballots", meaning: "number of ballots, counted from 0", byDefault: 2, min: 1, max: 4 },
    { name: "values", meaning: "number of values that a leader may propose", byDefault: 2, min: 1, max: 3 },
  ],
  subject: ({ nodes: acceptors, ballots, values }) => ({
    kind: "specification",
    spec: messageSetPaxos({
      acceptors,
      values: ["a", "b", "c"].slice(0, values),
      highestBallot: ballots - 1,
    }),
  }),
};

/** Uses the names of Lamport's Paxos.tla: phases 1a, 1b, 2a and 2b; `bal`, `mbal`, `mval`, `val`, `acc`. */
type Message =
  | { readonly type: "1a"; readonly bal: number }
  | {
      readonly type: "1b";
      readonly acc: number;
      readonly bal: number;
      readonly mbal: number;
      readonly mval: string | null;
    }
  | { readonly type: "2a"; readonly bal: number; readonly val: string }
  | { readonly type: "2b"; readonly acc: number; readonly bal: number; readonly val: string };

interface Acceptor {
  readonly maxBal: number;
  readonly maxVBal: number;
  readonly maxVal: string | null;
}

/**
 * Paxos as Lamport specifies it, over a set of messages. Leaders have no state: the leader of ballot `b` may send its 2a
 * message once the set contains 1b messages from a quorum.
 *
 * With 3 acceptors and 2 values, the published state counts are 3,921 for ballots 0 and 1, and 185,369 for ballots 0 to
 * 2.
 */
export function messageSetPaxos(options: {
  readonly acceptors: number;
  readonly values: readonly string[];
  /** The highest ballot; the lowest is 0. */
  readonly highestBallot: number;
  /** The number of 1b messages that a leader needs. The default is a majority, and any fewer makes the protocol unsafe. */
  readonly phase1Quorum?: number;
}): MessageSetSpec<Acceptor, Message> {
  const { acceptors, values, highestBallot } = options;
  const ballots = Array.from({ length: highestBallot + 1 }, (_, ballot) => ballot);
  const quorum = Math.floor(acceptors / 2) + 1;
  const { phase1Quorum = quorum } = options;
  return {
    name: "Paxos with a set of messages",
    processes: Array.from({ length: acceptors }, () => ({ maxBal: -1, maxVBal: -1, maxVal: null })),
    react,
    say: (messages) => [
      ...ballots.map((bal): Message => ({ type: "1a", bal })),
      ...ballots.flatMap((bal) => proposals(messages, bal, values, phase1Quorum)),
    ],
    properties: [{ name: "one value is chosen", violation: (messages) => severalChosen(messages, quorum) }],
  };
}

/** Phases 1b and 2b. */
function react(
  acceptor: Acceptor,
  message: Message,
  acc: number,
): ReturnType<MessageSetSpec<Acceptor, Message>["react"]> {
  const { maxBal, maxVBal: mbal, maxVal: mval } = acceptor;
  if (message.type === "1a" && message.bal > maxBal) {
    const { bal } = message;
    return { process: { ...acceptor, maxBal: bal }, send: [{ type: "1b", acc, bal, mbal, mval }] };
  }
  if (message.type === "2a" && message.bal >= maxBal) {
    const { bal, val } = message;
    return { process: { maxBal: bal, maxVBal: bal, maxVal: val }, send: [{ type: "2b", acc, bal, val }] };
  }
  return null;
}

/** Phase 2a of a ballot: any value that is safe according to the 1b messages of some quorum. */
function proposals(
  messages: readonly Message[],
  bal: number,
  values: readonly string[],
  quorum: number,
): readonly Message[] {
  if (messages.some((message) => message.type === "2a" && message.bal === bal)) return [];
  const said = messages.filter((message) => message.type === "1b").filter((promise) => promise.bal === bal);
  // An acceptor sends one 1b per ballot, so a set of messages corresponds to a set of acceptors.
  const safe = new Set([...subsetsOfSize(said, quorum)].flatMap((promises) => safeValues(promises, values)));
  return [...safe].map((val) => ({ type: "2a", bal, val }));
}

type Promise = Extract<Message, { type: "1b" }>;

/** The value reported with the highest ballot, or any value if there is no report. */
function safeValues(promises: readonly Promise[], values: readonly string[]): readonly string[] {
  const highest = promises.reduce((best, promise) => (promise.mbal > best.mbal ? promise : best));
  return highest.mval === null ? values : [highest.mval];
}

function severalChosen(messages: readonly Message[], quorum: number): string | null {
  const votes = messages.filter((message) => message.type === "2b");
  const isChosen = ({ bal, val }: (typeof votes)[number]): boolean =>
    votes.filter((other) => other.bal === bal && other.val === val).length >= quorum;
  const chosen = new Set(votes.filter(isChosen).map(({ val }) => val));
  return chosen.size > 1 ? `${[...chosen].join(" and ")} are both chosen` : null;
}
