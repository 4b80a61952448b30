import type { Protocol } from "../../../src/protocols/core/index.ts";
import type { KeyValueOperation, KeyValueResult } from "../../../src/protocols/properties/index.ts";
import { defaultRules, type Configuration, type Lease } from "../../../src/protocols/multi-paxos/index.ts";
import type { KeyValueState } from "../../../src/protocols/services/index.ts";
import { drawReadStorm, readCandidate } from "../../protocols/conformance/reads.ts";
import { runLogStorm } from "../../protocols/conformance/replicated-log.ts";
import type { MapPaxos } from "../../protocols/conformance/multi-paxos-candidate.ts";
import { testByStorms, type Trial, type Trials } from "./by-storms.ts";
import { withStep } from "./changes.ts";

type Rules = NonNullable<Configuration<KeyValueState, KeyValueOperation, KeyValueResult>["rules"]>;
type State = MapPaxos["state"];

const sound = defaultRules<KeyValueState, KeyValueOperation, KeyValueResult>();

const protocolWith = (rules: Rules): Protocol<MapPaxos> => readCandidate("variant", 3, { rules }).protocol;

const trialOf =
  (protocol: Protocol<MapPaxos>): Trial =>
  (seed) =>
    runLogStorm({ ...readCandidate("variant", 3), protocol }, drawReadStorm(3, seed)).complaint?.problem ??
    null;

const withRules = (rules: Rules): Trial => trialOf(protocolWith(rules));

/** A leader's lease as its disk would keep it. */
type Kept = { readonly kept?: Lease | null };

const leaseOf = ({ role }: State): Lease | null => (role.kind === "leading" ? role.lease : null);

/** A node that also writes down its lease, and goes on answering by it after a restart. */
const keepsLease = withStep(
  protocolWith({
    mayServe(state, now) {
      const { kept = null } = state as State & Kept;
      return sound.mayServe(state, now) || (kept !== null && now < kept.until);
    },
  }),
  (step) => (state, input, context) => {
    const { state: next, effects } = step(state, input, context);
    const onDisk = input.kind === "start" ? (input.persisted as Kept | null)?.kept : undefined;
    const kept =
      leaseOf(next) ?? onDisk ?? (leaseOf(state) === null ? (state as State & Kept).kept : null) ?? null;
    return {
      state: { ...next, kept },
      effects: effects.map((effect) =>
        effect.kind === "persist" ? { ...effect, value: { ...effect.value, kept } } : effect,
      ),
    };
  },
);

const mutants: Trials = {
  "the lease is timed from the receipt of the answer": withRules({
    leaseFrom: (_sentAt, answeredAt) => answeredAt,
  }),
  "the lease is as long as the others' patience, as if clocks were true": withRules({
    leaseLength: (patience) => patience,
  }),
  "a leader answers without a lease": withRules({ mayServe: ({ role }) => role.kind === "leading" }),
  "a new leader answers before it has applied what its election brought to light": withRules({
    mayServe: ({ role }, now) => role.kind === "leading" && role.lease !== null && now < role.lease.until,
  }),
  "those who are loyal promise others all the same": withRules({ isLoyal: ({ kind }) => kind === "leading" }),
  "a node that restarts goes on answering by its lease": trialOf(keepsLease),
  "a read by quorum goes as far as the least that it was told": withRules({
    readsUpTo: (one, other) => Math.min(one, other),
  }),
  "a read by quorum goes as far as its own node has accepted": withRules({ readsUpTo: (own) => own }),
  "a read does not wait for what it is told of": withRules({ mayAnswer: () => true }),
};

const rightVariants: Trials = {
  "small slots and snapshots": withRules({}),
  "a lease of half the length": withRules({
    leaseLength: (patience, drift) => sound.leaseLength(patience, drift) / 2,
  }),
  "a leader that answers only when nothing is under way": withRules({
    mayServe: (state, now) =>
      sound.mayServe(state, now) && state.role.kind === "leading" && state.role.inFlight.length === 0,
  }),
  "a read by quorum that goes a slot further": withRules({
    readsUpTo: (one, other) => Math.max(one, other) + 1,
  }),
};

testByStorms({ mutants, rightVariants, patience: 2_000, storms: 50 });
