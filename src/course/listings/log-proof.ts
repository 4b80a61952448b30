/** Why a log is safe: lesson 02's proof holds in each slot, and a node applies or announces only what has been chosen. */
import {
  formatBallot,
  formatData,
  sameBallot,
  sameData,
  withNode,
  type Ballot,
  type NodeSet,
  type Observation,
  type Property,
} from "../../protocols/core/index.ts";
import type { ListedLog } from "./log-protocol.ts";
import { commandInWords } from "./log-runs.ts";
import type { Rules } from "./paxos-proof.ts";
import type { ListedPaxos } from "./paxos-protocol.ts";

type V = ListedLog;

interface Slots {
  /** By ballot, the first slot that its *prepare* asks for. */
  readonly first: Readonly<Record<string, number>>;
  /** The memory for each slot. The last stands for all the unused ones. */
  readonly memories: readonly unknown[];
  readonly problem: string | null;
}

/** A property of single-decree Paxos, applied to what the messages of a log mean in each slot. */
export function inEachSlot(property: Property<ListedPaxos>): Property<V, Slots> {
  return {
    name: property.name,
    initial: { first: {}, memories: [property.initial], problem: null },
    ...(property.watches && { watches: property.watches }),
    observe(slots, node, event) {
      if (!("message" in event) || property.watches?.includes(event.kind) === false) return slots;
      const { message } = event;
      if (message.kind === "prepare" && event.kind === "send")
        return { ...slots, first: { ...slots.first, [formatBallot(message.ballot)]: message.first } };
      if (message.kind !== "promise" && message.kind !== "accept" && message.kind !== "accepted")
        return slots;
      const last = Math.max(
        -1,
        ...(message.kind === "promise" ? message.votes : [message]).map(({ slot }) => slot),
      );
      const first = slots.first[formatBallot(message.ballot)] ?? 0;
      let { problem } = slots;
      const memories = Array.from(
        { length: Math.max(slots.memories.length, last + 2, first + 1) },
        (_, slot) => {
          const before = slots.memories[slot] ?? slots.memories.at(-1);
          const seen = inSlot(message, slot, first);
          // A promise that reports nothing about a slot still binds its sender there, but does not count for its receiver.
          if (seen === null || (event.kind === "message" && slot < first)) return before;
          const after = property.observe(before, node, {
            ...event,
            message: seen,
          } as Observation<ListedPaxos>);
          const found = after === before ? null : property.violation(after);
          if (found !== null) problem ??= `in slot ${slot}, ${found}`;
          return after;
        },
      );
      // The checker validates every new memory in full, and most events teach a property nothing.
      const isSame = memories.every((memory, slot) => memory === slots.memories[slot]);
      return isSame ? slots : { ...slots, memories, problem };
    },
    violation: ({ problem }) => problem,
  };
}

type PaxosMessage = Extract<V["message"], { kind: "promise" | "accept" | "accepted" }>;

function inSlot(message: PaxosMessage, slot: number, first: number): object | null {
  const named = <T extends { value: unknown }>(vote: T): T => ({
    ...vote,
    value: commandInWords(vote.value),
  });
  if (message.kind !== "promise") return message.slot === slot ? named(message) : null;
  const vote = message.votes.find((one) => one.slot === slot);
  return { ...message, accepted: slot < first ? undefined : vote ? named(vote) : null };
}

interface Proposal {
  readonly slot: number;
  readonly ballot: Ballot;
  readonly value: V["decision"]["value"];
  readonly voters: NodeSet;
}

interface Tallies {
  readonly proposals: readonly Proposal[];
  readonly problem: string | null;
}

type IsChosen = (entry: V["decision"]) => boolean;

/** A property that counts all votes. `judge` says what is wrong with an event, given which entries are chosen. */
function ofChosen(
  name: string,
  { isChosenBy }: Rules,
  judge: (event: Observation<V>, isChosen: IsChosen, proposals: readonly Proposal[]) => string | undefined,
): Property<V, Tallies> {
  return {
    name,
    initial: { proposals: [], problem: null },
    watches: ["send", "decide"],
    observe(memory, node, event) {
      const { proposals } = memory;
      const isChosen: IsChosen = ({ slot, value }) =>
        proposals.some(
          (one) => one.slot === slot && sameData(one.value, value) && isChosenBy(one.voters, one.ballot),
        );
      const problem = judge(event, isChosen, proposals);
      if (problem !== undefined) return { proposals, problem: `node ${node} ${problem}` };
      if (event.kind !== "send" || (event.message.kind !== "accept" && event.message.kind !== "accepted"))
        return memory;
      const { kind, slot, ballot, value } = event.message;
      const at = proposals.findIndex(
        (one) => one.slot === slot && sameBallot(one.ballot, ballot) && sameData(one.value, value),
      );
      const before = proposals[at]?.voters ?? [];
      const proposal = { slot, ballot, value, voters: kind === "accepted" ? withNode(before, node) : before };
      return { ...memory, proposals: at === -1 ? [...proposals, proposal] : proposals.with(at, proposal) };
    },
    violation: ({ problem }) => problem,
  };
}

const quoted = (value: unknown): string => formatData(commandInWords(value));

export const appliedIsChosen = (rules: Rules): Property<V> =>
  ofChosen("the learning rule", rules, (event, isChosen) =>
    event.kind === "decide" && !isChosen(event.decision)
      ? `applies ${quoted(event.decision.value)} in slot ${event.decision.slot}, although no quorum has accepted it`
      : undefined,
  );

/** A follower that holds such a proposal would apply it. */
export const announcedIsChosen = (rules: Rules): Property<V> =>
  ofChosen("the guarantee of a heartbeat", rules, (event, isChosen, proposals) => {
    if (event.kind !== "send" || event.message.kind !== "heartbeat") return undefined;
    const { ballot, commitIndex } = event.message;
    const open = proposals.find(
      (one) => one.slot < commitIndex && sameBallot(one.ballot, ballot) && !isChosen(one),
    );
    return (
      open &&
      `announces slot ${open.slot} at ballot ${formatBallot(ballot)}, although its own proposal there, ${quoted(open.value)}, is not chosen`
    );
  });

/** Lesson 05b's commands, and what a replica decides for each. */
interface Command {
  readonly client: number;
  readonly sequence: number;
}
interface Outcome {
  readonly slot: number;
  readonly value: Command | string;
  readonly answer?: unknown;
  readonly balance?: unknown;
}

/** Only the first replica to apply a slot is judged, because log agreement covers the others. */
export const sessionsWork: Property<V, { readonly log: readonly Outcome[] }> = {
  name: "exactly-once execution",
  initial: { log: [] },
  watches: ["decide"],
  observe: (memory, _, event) =>
    event.kind === "decide" && event.decision.slot === memory.log.length
      ? { log: [...memory.log, event.decision as Outcome] }
      : memory,
  violation({ log }) {
    const [{ slot, value, answer, balance } = { slot: 0, value: "" }, previous] = [log.at(-1), log.at(-2)];
    if (typeof value === "string") return null;
    const sequenceOf = (one: Outcome): number =>
      typeof one.value !== "string" && one.value.client === value.client ? one.value.sequence : -Infinity;
    const [latest] = log.slice(0, -1).toSorted((a, b) => sequenceOf(b) - sequenceOf(a));
    const subject = `${quoted(value)} in slot ${slot}`;
    if (latest === undefined || sequenceOf(latest) < value.sequence)
      return answer === null ? `${subject} is a new command, but gets no answer` : null;
    const isRetry = sequenceOf(latest) === value.sequence;
    const relation = `${isRetry ? "a copy of" : "older than"} its client's command in slot ${latest.slot}`;
    if (balance !== previous!.balance) return `${subject} is executed, although it is ${relation}`;
    return isRetry && !sameData(answer, latest.answer)
      ? `${subject} is ${relation}, but gets another answer`
      : null;
  },
};
