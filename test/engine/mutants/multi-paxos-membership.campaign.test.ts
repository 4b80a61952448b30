import type { Protocol } from "../../../src/protocols/core/index.ts";
import { drawMovingStorm, movingCandidate, small } from "../../protocols/conformance/reconfiguration.ts";
import { runLogStorm } from "../../protocols/conformance/replicated-log.ts";
import type { MapPaxos } from "../../protocols/conformance/multi-paxos-candidate.ts";
import { testByStorms, type Trial, type Trials } from "./by-storms.ts";
import { withDisk, withMessages } from "./changes.ts";

type Options = NonNullable<Parameters<typeof movingCandidate>[1]>;

const withOptions = (options: Options): Protocol<MapPaxos> =>
  movingCandidate("", { ...small, ...options }).protocol;

const right = withOptions({});

const trialOf =
  (protocol: Protocol<MapPaxos>): Trial =>
  (seed) => {
    const candidate = { ...movingCandidate("variant"), protocol };
    return runLogStorm(candidate, drawMovingStorm(candidate, seed)).complaint?.problem ?? null;
  };

const withRules = (rules: NonNullable<Options["rules"]>): Trial => trialOf(withOptions({ rules }));

type Replica = MapPaxos["state"]["replica"];

const forgetful = (replica: Replica): Replica => ({
  ...replica,
  tenures: [{ number: 0, from: 0, membership: { kind: "initial" } }],
});

/**
 * Three more are found sooner by going through every order of events: see
 * test/protocols/multi-paxos/membership-exhaustive.slow.test.ts.
 */
const mutants: Trials = {
  "new members promise, but do not say what they have accepted": trialOf(
    withMessages(right, (message, sender) =>
      message.kind === "promise" && sender > 2 ? { ...message, accepted: [] } : message,
    ),
  ),
  "votes of nodes count that are no members": withRules({ hasVote: () => true }),
  "the old quorums are used in the slots of the new configuration": withRules({
    governs: (tenures) => tenures[0]!,
  }),
  "the new quorums are used in the slots of the old configuration": withRules({
    governs: (tenures) => tenures.at(-1)!,
  }),
  "a snapshot for others loses the configuration": trialOf(
    withMessages(right, (message) =>
      message.kind === "snapshot" ? { ...message, replica: forgetful(message.replica) } : message,
    ),
  ),
  "a snapshot on disk loses the configuration": trialOf(
    withDisk(right, (disk) => ({ ...disk, snapshot: forgetful(disk.snapshot) })),
  ),
};

const rightVariants: Trials = {
  "in force two windows later": withRules({ inForceFrom: (slot, window) => slot + 2 * window }),
  "nobody is loyal to a leader": trialOf(withOptions({ isSticky: false })),
};

testByStorms({ mutants, rightVariants, patience: 1_000, storms: 40 });
