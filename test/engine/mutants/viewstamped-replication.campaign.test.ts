import type { Protocol } from "../../../src/protocols/core/index.ts";
import {
  defaultRules,
  viewstampedReplication,
  type Configuration,
} from "../../../src/protocols/viewstamped-replication/index.ts";
import {
  keyValueStore,
  type KeyValueCommand,
  type KeyValueState,
} from "../../../src/protocols/services/index.ts";
import { drawLogStorm } from "../../protocols/conformance/replicated-log-storms.ts";
import { runLogStorm } from "../../protocols/conformance/replicated-log.ts";
import {
  hasLostItsLog,
  mapReplication,
  type MapReplication as V,
} from "../../protocols/conformance/viewstamped-replication-candidate.ts";
import { testByStorms, type Trial, type Trials } from "./by-storms.ts";
import { withStep } from "./changes.ts";

type Options = Configuration<KeyValueState, KeyValueCommand, string | null | boolean>;

const sound = defaultRules<KeyValueState, KeyValueCommand, string | null | boolean>();

const among = (replicas: number, options: Omit<Options, "replicas" | "service"> = {}): Protocol<V> =>
  viewstampedReplication({ replicas, service: keyValueStore, checkpointEvery: 5, ...options });

const trialOf =
  (replicas: number, protocol: Protocol<V>): Trial =>
  (seed) => {
    const candidate = { ...mapReplication("variant", replicas), protocol };
    const { run, complaint } = runLogStorm(candidate, drawLogStorm(candidate, seed));
    if (complaint === null || (complaint.kind === "stuck" && hasLostItsLog(run))) return null;
    return complaint.problem;
  };

const withRules = (replicas: number, rules: NonNullable<Options["rules"]>): Trial =>
  trialOf(replicas, among(replicas, { rules }));

const mutants: Trials = {
  "a new primary takes the log that came last": withRules(3, { prefers: () => true }),
  "a new primary takes the longest log, of whichever view": withRules(3, {
    prefers: (one, other) => one.history.opNumber > other.history.opNumber,
  }),
  "of several logs of the latest view, a new primary takes the first": withRules(5, {
    prefers: (one, other) => one.normalView > other.normalView,
  }),
  "an operation is committed one PrepareOk short of f": withRules(5, {
    committed: (backups, failures) => sound.committed(backups, failures - 1),
  }),
  "a replica in a view change still answers Prepares of the view before": withRules(3, {
    takesPart: (state, view) => state.status.kind !== "recovering" && view >= state.normalView,
  }),
  "a restarted replica answers at once": trialOf(
    3,
    withStep(
      among(3),
      (step) => (state, input, context) =>
        step(state, input.kind === "start" ? { ...input, persisted: null } : input, context),
    ),
  ),
};

const rightVariants: Trials = {
  "short logs": trialOf(3, among(3)),
  "a log that is never cut": trialOf(3, among(3, { checkpointEvery: Infinity })),
  "a vote for a view that nobody else is known to want": withRules(3, { mayVote: () => true }),
  "a primary that waits for all its backups": withRules(3, {
    committed: (backups) => Math.min(...backups),
  }),
};

testByStorms({ mutants, rightVariants, patience: 2_000, storms: 60 });
