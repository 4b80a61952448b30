import { emptyArray, nodes, type Protocol } from "../../../src/protocols/core/index.ts";
import {
  appended,
  lastIndex,
  raft,
  defaultRules,
  termAt,
  truncated,
  type Configuration,
} from "../../../src/protocols/raft/index.ts";
import {
  keyValueStore,
  type KeyValueCommand,
  type KeyValueState,
} from "../../../src/protocols/services/index.ts";
import { mapCandidate, type MapRaft as V } from "../../protocols/conformance/raft-candidate.ts";
import { testByStorms, inLogStorms, type Trial, type Trials } from "./by-storms.ts";
import { withoutDisk, withDisk, withMessages } from "./changes.ts";

type Options = Partial<Configuration<KeyValueState, KeyValueCommand, string | null | boolean>>;

const sound = defaultRules<KeyValueState, KeyValueCommand, string | null | boolean>();

/** Small messages and snapshots, so that much happens in a short storm. */
const small = (options: Options, count = 3): Protocol<V> =>
  raft({
    members: nodes(count),
    service: keyValueStore,
    batchSize: 2,
    window: 4,
    snapshotEvery: 5,
    isSticky: false,
    ...options,
  });

const right = small({});

const trialOf = (protocol: Protocol<V>, count = 3): Trial =>
  inLogStorms({ ...mapCandidate("variant", count), protocol });

const withRules = (rules: NonNullable<Options["rules"]>, count = 3): Trial =>
  trialOf(small({ rules }, count), count);

const mutants: Trials = {
  "a server votes for a log that is less up to date than its own": withRules({ isUpToDate: () => true }),
  "entries are appended without the consistency check": withRules({ hasPrevious: () => true }),
  "the consistency check looks at the index only": withRules({
    hasPrevious: (log, { index }) => index <= lastIndex(log),
  }),
  "whatever stands after the leader's previous entry is dropped, matching or not": withRules({
    merged: (log, prevLogIndex, entries) => {
      const skipped = Math.max(0, log.base.index - prevLogIndex);
      return entries
        .slice(skipped)
        .reduce((longer, entry) => appended(longer, entry), truncated(log, prevLogIndex + 1 + skipped));
    },
  }),
  "conflicting entries are kept": withRules({
    merged: (log, prevLogIndex, entries) =>
      entries.reduce(
        (longer, entry, nth) =>
          prevLogIndex + 1 + nth > lastIndex(longer) ? appended(longer, entry) : longer,
        log,
      ),
  }),
  "a follower applies as far as the leader has committed, whatever it has there itself": withRules({
    committedFor: (leaderCommit) => leaderCommit,
  }),
  "a follower applies all it has": withRules({
    committedFor: (_leaderCommit, _known, log) => lastIndex(log),
  }),
  "one follower is enough": withRules(
    {
      agreedIndex: (matched) => matched.map(({ matchIndex }) => matchIndex).toSorted((a, b) => b - a)[1] ?? 0,
    },
    5,
  ),
  "a command that stands in the log twice is executed twice": withRules({
    execute: (replica, entry, service) => {
      const execution = sound.execute({ ...replica, sessions: emptyArray }, entry, service);
      const { sessions } = sound.execute(replica, entry, service).replica;
      return { ...execution, replica: { ...execution.replica, sessions } };
    },
  }),
  "a snapshot loses the sessions": trialOf(
    withMessages(right, (message) =>
      message.kind === "install-snapshot"
        ? { ...message, snapshot: { ...message.snapshot, sessions: emptyArray } }
        : message,
    ),
  ),
  "nothing is written to disk": trialOf(withoutDisk(right)),
  "the log is not written to disk": trialOf(
    withDisk(right, (disk) =>
      disk.snapshot.lastApplied === 0 ? { ...disk, log: { ...disk.log, entries: emptyArray } } : disk,
    ),
  ),
};

const rightVariants: Trials = {
  "small messages and snapshots": trialOf(right),
  "matching entries are written once more, where they stand": withRules({
    merged: (log, prevLogIndex, entries) => {
      const conflict = entries.findIndex((entry, nth) => {
        const index = prevLogIndex + 1 + nth;
        const term = termAt(log, index);
        return index > log.base.index && term !== null && term !== entry.term;
      });
      const clean = conflict === -1 ? log : truncated(log, prevLogIndex + 1 + conflict);
      return sound.merged(clean, prevLogIndex, entries);
    },
  }),
  "as in figure 2: no no-op, and what is committed is told with the next entries": trialOf(
    small({ hasNoOp: false, tellsCommit: false }),
  ),
  "no window, no limit to a message": trialOf(small({ batchSize: Infinity, window: Infinity })),
};

testByStorms({ mutants, rightVariants, patience: 500, storms: 20 });
