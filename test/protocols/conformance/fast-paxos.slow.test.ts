import { expect, it } from "vitest";
import type { Run } from "../../../src/engine/sim/index.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import { fastFlexible, type Configuration } from "../../../src/protocols/fast-paxos/index.ts";
import { fastCandidate, lamports, type V } from "../fast-paxos/candidate.ts";
import { expectConsensus } from "./consensus-suite.ts";
import { differ, Logbook, restartsWith, sentIn } from "./sightings.ts";

const roundsOf = (run: Run<V>, kind: "1a" | "2a" | "2b"): readonly number[] =>
  sentIn(run, kind).map(({ round }) => round);

const seen = new Logbook<V>({
  "a value is chosen in the first round, which is fast": ({ decisions }) =>
    decisions.some(({ decision }) => decision.round === 1),
  "a value is chosen in a later round": ({ decisions }) =>
    decisions.some(({ decision }) => decision.round > 1),
  "votes of one round collide": (run) =>
    differ(
      sentIn(run, "2b").filter(({ round }) => round === 1),
      ({ value }) => value,
    ),
  "a round is recovered without a phase 1": (run) =>
    roundsOf(run, "2a").some((round) => round > 1 && !roundsOf(run, "1a").includes(round)),
  "acceptors recover by themselves": (run) =>
    roundsOf(run, "2b").includes(2) && !roundsOf(run, "2a").includes(2),
  "a restarted acceptor finds its vote on disk": restartsWith(({ vrnd }) => vrnd > 0),
});

const flexible = fastFlexible(nodes(5), { phase1: 5, classic: 2, fast: 3 });

it.each<[string, number, Configuration<string>]>([
  ["4 acceptors, coordinated recovery", 400, { quorums: lamports(4) }],
  ["5 acceptors, uncoordinated recovery", 400, { quorums: lamports(5), recovery: "uncoordinated" }],
  [
    "7 acceptors, a new round after a collision",
    200,
    { quorums: lamports(7), recovery: "new round", coordinators: [0, 1, 2] },
  ],
  ["5 to prepare, 2 of 5 in classic rounds, 3 in fast ones", 200, { quorums: flexible }],
  ["classic rounds only", 200, { quorums: lamports(3), rounds: "classic" }],
])("Fast Paxos with %s is safe in %i fault runs, and decides at every node", (name, runs, configuration) => {
  const { acceptors } = configuration.quorums;
  expectConsensus(
    fastCandidate(name, acceptors.length, { coordinators: acceptors, ...configuration }),
    runs,
    seen,
  );
});

it("the fault runs of Fast Paxos cover every listed scenario", ({ annotate }) => {
  expect(seen.neverSeen).toEqual([]);
  return annotate(seen.report);
});
