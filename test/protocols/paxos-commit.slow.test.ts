import { describe, expect, it } from "vitest";
import { asStorms } from "../../src/tools/verify/index.ts";
import { swarm } from "../../src/engine/sim/index.ts";
import type { Effect, Protocol } from "../../src/protocols/core/index.ts";
import {
  type PaxosCommit,
  paxosCommitModel,
  type PaxosCommitBounds,
} from "../../src/protocols/paxos-commit/index.ts";
import { Logbook, sends } from "./conformance/sightings.ts";
import { expectBroken, expectHolds } from "./explored.ts";

type V = PaxosCommit<string>;

/** `paxoslab verify paxos-commit` has three acceptors, two ballots and a crash: 404,174 states in some six seconds. */
const everything: readonly { readonly bounds: PaxosCommitBounds; readonly states: number }[] = [
  { bounds: { acceptors: 3, leaders: 1, ballots: 1 }, states: 6_004 },
  { bounds: { acceptors: 3, leaders: 1, ballots: 1, unwilling: [1] }, states: 4_887 },
  { bounds: { acceptors: 1, leaders: 2, ballots: 3, crashes: 1 }, states: 5_326 },
  { bounds: { acceptors: 1, leaders: 2, ballots: 2, crashes: 1, learns: "leaders" }, states: 23_743 },
  { bounds: { acceptors: 3, leaders: 1, ballots: 1, bundled: true }, states: 13_282 },
  { bounds: { acceptors: 1, leaders: 2, ballots: 1, crashes: 1, bundled: true }, states: 2_212 },
];

describe("Paxos Commit: two resource managers agree, and commit only if both are prepared", () => {
  it.each(everything)("with $bounds", ({ bounds, states }) => {
    expectHolds(paxosCommitModel(bounds), states);
  });
});

/** The protocol, with each thing its nodes do replaced by these. */
const withEffects =
  (change: (effect: Effect<V>) => readonly Effect<V>[]) =>
  (protocol: Protocol<V>): Protocol<V> => ({
    ...protocol,
    step(state, input, context) {
      const transition = protocol.step(state, input, context);
      return { ...transition, effects: transition.effects.flatMap(change) };
    },
  });

const abortingBlindly = withEffects((effect) => {
  if (effect.kind !== "send" || effect.message.kind !== "2a" || effect.message.ballot === null)
    return [effect];
  const verdicts = effect.message.verdicts.map(({ rm }) => ({ rm, verdict: "aborted" as const }));
  return [{ ...effect, message: { ...effect.message, verdicts } }];
});

const withoutDisks = withEffects((effect) => (effect.kind === "persist" ? [] : [effect]));

interface Mutant {
  readonly name: string;
  readonly change: (protocol: Protocol<V>) => Protocol<V>;
  readonly bounds: Omit<PaxosCommitBounds, "change">;
  readonly broken: string;
  /** The shortest run that breaks it. */
  readonly steps: number;
}

const votesOfFirst = "what node 0 has voted is settled once";

const mutants: readonly Mutant[] = [
  {
    name: "a new leader aborts without looking at what was accepted",
    bounds: { acceptors: 1, leaders: 1, ballots: 1 },
    broken: votesOfFirst,
    steps: 7,
    change: abortingBlindly,
  },
  {
    name: "an acceptor forgets its promise when a resource manager votes late",
    bounds: { acceptors: 1, leaders: 1, ballots: 1 },
    broken: votesOfFirst,
    steps: 7,
    change: (protocol) => ({
      ...protocol,
      step(state, input, context) {
        const isVote = input.kind === "message" && input.message.kind === "2a";
        const { acceptor } = state;
        return protocol.step(
          isVote ? { ...state, acceptor: { ...acceptor, mbal: null } } : state,
          input,
          context,
        );
      },
    }),
  },
  {
    name: "an acceptor forgets what it has accepted when it crashes",
    bounds: { acceptors: 1, leaders: 1, ballots: 1, crashes: 1 },
    broken: votesOfFirst,
    steps: 9,
    change: withoutDisks,
  },
  {
    name: "a resource manager that has waited long enough aborts by itself",
    bounds: { acceptors: 1, leaders: 1, ballots: 1 },
    broken: "agreement",
    steps: 8,
    change: (protocol) => ({
      ...protocol,
      step(state, input, context) {
        const isTired = input.kind === "timer" && input.timer === "inquire";
        if (!isTired || state.rm.kind !== "prepared") return protocol.step(state, input, context);
        const { value } = state.rm;
        return {
          state: { ...state, rm: { kind: "ended", outcome: "abort" } },
          effects: [{ kind: "decide", decision: { outcome: "abort", value } }],
        };
      },
    }),
  },
];

it.each(mutants)(
  "the checker finds a shortest counterexample for the Paxos Commit mutant $name",
  ({ bounds, change, broken, steps }) => {
    expectBroken(paxosCommitModel({ ...bounds, change }), broken, steps);
  },
);

/** Three acceptors, and two leaders who learn the outcome and tell it themselves. */
const model = paxosCommitModel({ acceptors: 3, leaders: 2, ballots: 2, crashes: 1, learns: "leaders" });

/** Storms without bounds on ballots and crashes, with all that may happen to a network. */
const inStorms = {
  properties: model.properties!,
  storms: asStorms({ ...model, network: { kind: "set" } }),
  untilSteps: 5_000,
};

it("Paxos Commit stays safe in 300 randomised fault runs", () => {
  const seen = new Logbook<V>({
    "a resource manager commits": ({ decisions }) =>
      decisions.some(({ decision }) => decision.outcome === "commit"),
    "a resource manager aborts": ({ decisions }) =>
      decisions.some(({ decision }) => decision.outcome === "abort"),
    "a leader takes over": sends("1a"),
    "an acceptor reports what it has accepted": sends("1b", ({ accepted }) => accepted.length > 0),
    "a resource manager asks how it ended": sends("inquire"),
  });
  const { failure } = swarm({
    ...inStorms,
    protocol: model.protocol,
    runs: 300,
    onRun: (run) => seen.note(run),
  });
  expect(failure?.violation.problem).toBeUndefined();
  expect(seen.neverSeen).toEqual([]);
});

it.each([
  ["a new leader aborts without looking at what was accepted", abortingBlindly],
  ["nothing is written to disk", withoutDisks],
])("swarm finds a violation in Paxos Commit if %s", (_, change) => {
  const { failure } = swarm({ ...inStorms, protocol: change(model.protocol), runs: 1_000 });
  expect(failure?.violation.problem).toMatch(/settled|chosen|decided|learns|commits/);
  expect(failure!.shrunk.happenings.length).toBeLessThan(failure!.storm.happenings.length);
});
