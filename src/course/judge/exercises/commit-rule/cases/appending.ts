import type { Random } from "../../../../../protocols/core/index.ts";
import type { Case, OldRun as Run, Problem } from "../../../exercise.ts";
import { drawUntil, withRandomInputs, expected, withDetails, allOf } from "../../../cases.ts";
import {
  reference,
  type Appended,
  type AppendEntries,
  type CommitRuleModule,
  type Entry,
  type Follower,
} from "../reference.ts";

/** A follower, and a message from a leader. Up to some index, both have the same log. */
interface Following {
  readonly follower: Follower;
  readonly message: AppendEntries;
}

/** What is unusual about two logs. */
interface Kind {
  /** Different leaders have had the same commands, most of them empty: only terms tell the entries apart. */
  readonly commands?: "alike" | "objects";
  /** Both logs agree on the first ten entries and more, and the message has nearly all of them. */
  readonly length?: "long";
}

const shortKinds: readonly Kind[] = [{}, {}, { commands: "alike" }];
const kinds: readonly Kind[] = [...shortKinds, { commands: "objects" }, { length: "long" }];

/**
 * The leader's entries have even terms. The follower's other entries have odd terms and come from earlier
 * leaders. Or the follower has more of the leader's entries, because the message is late.
 */
const followed =
  ({ commands, length: size }: Kind) =>
  (random: Random): Following => {
    // A leader puts one entry at each index, so term and index identify the command (Log Matching).
    const entry = (term: number, index: number): Entry => {
      const command = `${"abcdefgh"[term % 8]}${index}`;
      if (commands === "objects") return { term, command: { pay: command } };
      return { term, command: commands !== "alike" ? command : index % 3 === 0 ? `a${index}` : "" };
    };
    const isLong = size === "long";
    const leader: Entry[] = [];
    const length = isLong ? random.integer(14, 20) : random.integer(2, 7);
    for (let term = 2; leader.length < length; term += random.pick([0, 0, 2])) {
      leader.push(entry(term, leader.length + 1));
    }
    const shared = random.integer(isLong ? 11 : 0, length);
    const odd = (leader[shared - 1]?.term ?? 0) + 1;
    const besides = random.chance(0.6) ? random.integer(1, 4) : 0;
    const log = [
      ...leader.slice(0, shared),
      ...Array.from({ length: besides }, (_, nth) => entry(odd + (nth > 1 ? 2 : 0), shared + 1 + nth)),
    ];
    const newest = Math.max(leader.at(-1)!.term, besides > 0 ? odd + 2 : 0);
    const currentTerm = newest + random.integer(0, 2);
    const prevLogIndex = isLong
      ? random.integer(0, 1)
      : random.pick([0, Math.max(0, shared - 1), shared, random.integer(0, length)]);
    const most = isLong ? length - random.integer(1, 3) : random.integer(0, length - prevLogIndex);
    return {
      follower: { currentTerm, commitIndex: random.integer(0, shared), log },
      message: {
        term: currentTerm + random.pick([-1, 0, 0, 0, 1, 2]),
        prevLogIndex,
        prevLogTerm: leader[prevLogIndex - 1]?.term ?? 0,
        // Where commands are objects, the entries have their keys in another order.
        entries: leader
          .slice(prevLogIndex, prevLogIndex + most)
          .map(({ term, command }) => (commands === "objects" ? { command, term } : { term, command })),
        leaderCommit: random.integer(0, length),
      },
    };
  };

/** Whether the follower has another entry at an index in the message. */
const isConflict = ({ follower: { log }, message: { entries, prevLogIndex } }: Following): boolean =>
  entries.some(({ term }, nth) => (log[prevLogIndex + nth]?.term ?? term) !== term);

/** `a1:2` is the command a1, of term 2. */
const logText = (log: readonly Entry[]): string =>
  log.length === 0 ? "empty" : log.map(({ term, command }) => `${commandText(command)}:${term}`).join(" ");

const commandText = (command: Entry["command"]): string =>
  typeof command === "object" ? `{pay ${command.pay}}` : command || "“”";

function followingText({ follower, message }: Following): string {
  const { term, prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  return (
    `A follower of term ${follower.currentTerm} with the log ${logText(follower.log)}, committed up to ${follower.commitIndex}, ` +
    `hears from a leader of term ${term}: after index ${prevLogIndex} of term ${prevLogTerm} comes ${entries.length === 0 ? "nothing new" : logText(entries)}, committed up to ${leaderCommit}.`
  );
}

/** The correct answer of a follower; null if it refuses. */
function rightly({ follower, message }: Following): Appended | null {
  const answer = reference.onAppendEntries(follower, message);
  return answer.success ? answer : null;
}

/** These kinds of logs take turns. */
const drawn = (
  isWanted: (one: Following, answer: Appended | null) => boolean,
  of = kinds,
): readonly ((random: Random) => Following)[] =>
  of.map((kind) => drawUntil((one) => isWanted(one, rightly(one)), followed(kind)));

/** Tests one part of the answers to messages that a follower must accept. */
const accepted = (
  isWanted: (one: Following, answer: Appended) => boolean,
  look: (got: Appended, wanted: Appended, asked: string) => Problem,
  of = kinds,
): Run<CommitRuleModule> =>
  withRandomInputs<CommitRuleModule, Following>(
    drawn((one, answer) => answer !== null && isWanted(one, answer), of),
    12,
  )((module, one) => {
    const answer = module.onAppendEntries(one.follower, one.message);
    return answer.success
      ? look(answer, rightly(one)!, followingText(one))
      : `${followingText(one)} It should not refuse.`;
  });

const log = (got: Appended, wanted: Appended, asked: string): Problem => {
  const [is, should] = [logText(got.log), logText(wanted.log)];
  return is === should ? null : `${asked} Its log should become ${should}; it becomes ${is}.`;
};

/** What is missing may be committed. */
const kept: typeof log = (...asked) => withDetails(log(...asked), { costs: "half" });

const refusing = (isWanted: (one: Following) => boolean, because: string): Run<CommitRuleModule> =>
  withRandomInputs<CommitRuleModule, Following>(
    drawn((one, answer) => answer === null && isWanted(one), shortKinds),
  )((module, one) =>
    module.onAppendEntries(one.follower, one.message).success
      ? `${followingText(one)} It should refuse: ${because}`
      : null,
  );

const isLate = ({ follower, message }: Following): boolean => message.term < follower.currentTerm;

/** An old message: the follower's log goes on after its entries, and all of them are there. */
const isOld = (one: Following): boolean =>
  !isConflict(one) && one.follower.log.length > one.message.prevLogIndex + one.message.entries.length;

/** The follower's log goes on after the entries of the message. */
const confirming = (isWanted: (entries: number) => boolean, of = kinds): Run<CommitRuleModule> =>
  accepted(
    ({ message }, { log }) =>
      isWanted(message.entries.length) && log.length > message.prevLogIndex + message.entries.length,
    // What is committed is in the leader's log, too.
    (got, wanted, asked) =>
      got.matchIndex === Math.max(wanted.matchIndex, got.commitIndex)
        ? null
        : expected(`${asked} matchIndex:`, got.matchIndex, wanted.matchIndex),
    of,
  );

const commitIndex = (got: Appended, wanted: Appended, asked: string): Problem =>
  expected(`${asked} Its commit index:`, got.commitIndex, wanted.commitIndex);

const enoughCommitted: typeof commitIndex = (got, wanted, asked) => {
  const finding = commitIndex(got, wanted, asked);
  const why =
    "A server executes only what it knows to be committed. Perhaps no other message comes for a long time.";
  return got.commitIndex < wanted.commitIndex ? withDetails(finding, { why }) : finding;
};

/** Figure 2 and section 5.3. */
export const appending: readonly Case<CommitRuleModule>[] = [
  {
    name: "refuses a leader of an old term",
    costs: "half",
    points: 1,
    hint: 3,
    why: "A majority follows another leader by now, and relies on the old one adding nothing more.",
    run: refusing(isLate, "that leader’s term is over."),
  },
  {
    name: "refuses entries that do not continue its own log",
    costs: "half",
    points: 2,
    hint: 3,
    why: "If two logs agree on one entry, they agree on all earlier ones. So it is enough to compare one entry.",
    run: allOf(
      refusing(
        (one) => !isLate(one) && one.message.prevLogIndex > one.follower.log.length,
        "its log does not reach as far.",
      ),
      refusing(
        (one) => !isLate(one) && one.message.prevLogIndex <= one.follower.log.length,
        "an entry of another term stands there.",
      ),
    ),
  },
  {
    name: "accepts entries where the logs agree, also at the very beginning, and from a leader of a later term",
    points: 1,
    hint: 3,
    why: "A follower that refuses without need never becomes complete.",
    run: allOf(
      accepted(
        ({ follower, message }) =>
          message.entries.length > 0 &&
          follower.log.length <= message.prevLogIndex + message.entries.length &&
          message.term > follower.currentTerm,
        log,
      ),
      accepted(({ message }) => message.prevLogIndex === 0 && message.entries.length > 0, log),
      accepted(({ follower, message }) => follower.log.length + message.entries.length === 0, log, [{}]),
    ),
  },
  {
    name: "deletes a conflicting entry and everything after it",
    points: 2,
    hint: 3,
    why: "An entry with another term is not the leader’s. So the entries after it are not the leader’s either.",
    run: accepted((one) => isConflict(one), log),
  },
  {
    name: "keeps entries that do not conflict, because the message may be old",
    points: 2,
    hint: 3,
    why: "The leader may already have counted later entries. If an old message deletes them, the follower takes back a vote for a committed entry.",
    run: allOf(
      accepted(isOld, kept),
      accepted((one) => isOld(one) && one.message.entries.some(({ command }) => command === ""), log, [
        { commands: "alike" },
      ]),
      accepted((one) => isOld(one) && one.message.entries.length > 0, log, [{ commands: "objects" }]),
    ),
  },
  {
    name: "confirms only what the message contained",
    points: 2,
    hint: 3,
    why: "The rest of its log may come from another leader. If the leader counted it, it would commit something that nobody has.",
    run: allOf(
      confirming((entries) => entries > 0),
      confirming((entries) => entries === 0, shortKinds),
    ),
  },
  {
    name: "commits what the leader has committed, as far as it knows that the logs match",
    points: 2,
    hint: 3,
    why: "The leader’s ninth entry is committed. This follower’s ninth entry may be another one.",
    run: allOf(
      accepted(
        ({ follower, message }, { matchIndex, log }) =>
          message.leaderCommit > matchIndex && log.length > matchIndex && matchIndex > follower.commitIndex,
        enoughCommitted,
      ),
      accepted(
        ({ follower, message }, { commitIndex }) =>
          message.entries.length === 0 && commitIndex > follower.commitIndex,
        enoughCommitted,
        shortKinds,
      ),
      accepted(
        ({ follower, message }, { matchIndex }) =>
          message.leaderCommit < matchIndex && message.leaderCommit > follower.commitIndex,
        enoughCommitted,
      ),
    ),
  },
  {
    name: "does not lower its commit index after an old message",
    points: 1,
    hint: 3,
    why: "What has been executed cannot be taken back.",
    run: allOf(
      // What the message does not reach, and what its leader had not committed yet.
      accepted(
        ({ follower: { commitIndex }, message }, { matchIndex }) =>
          matchIndex < commitIndex && commitIndex < message.leaderCommit,
        commitIndex,
        shortKinds,
      ),
      accepted(
        ({ follower: { commitIndex }, message }, { matchIndex }) =>
          message.leaderCommit < commitIndex && commitIndex <= matchIndex,
        commitIndex,
      ),
    ),
  },
];
