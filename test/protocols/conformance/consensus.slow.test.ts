import { expect, it } from "vitest";
import { explicit, flexible, majority, nodes, type QuorumSystem } from "../../../src/protocols/core/index.ts";
import {
  singleDecree,
  type Configuration,
  type SingleDecree,
} from "../../../src/protocols/single-decree/index.ts";
import { expectConsensus } from "./consensus-suite.ts";
import { eventsIn, Logbook, restartsWith, sends, sentIn, troubles, type Sightings } from "./sightings.ts";
import { paxosCandidate } from "./single-decree.ts";

type V = SingleDecree<string>;

const grid: QuorumSystem = explicit({
  acceptors: nodes(6),
  phase1: [[0, 1, 2], [3, 4, 5]], // prettier-ignore
  phase2: [[0, 3], [1, 4], [2, 5]], // prettier-ignore
});

const sightings: Sightings<V> = {
  ...troubles,
  "a prepare or an accept is refused": sends("nack"),
  "a promise reports an accepted value": sends("promise", ({ accepted }) => accepted !== null),
  "a proposer adopts another's value": (run) => {
    const wishes = eventsIn(run, "request").map(({ node, request }) => `${node} ${request.value}`);
    return sentIn(run, "accept").some(({ ballot, value }) => !wishes.includes(`${ballot.node} ${value}`));
  },
  "a proposer needs a second ballot": sends("prepare", ({ ballot }) => ballot.round > 1),
  "a restarted acceptor finds its promise on disk": restartsWith(
    ({ acceptor }) => acceptor.promised !== null,
  ),
};

const distinguished = { quorums: majority(nodes(3)), learners: [4], audience: nodes(5) };

// Ten thousand runs in all.
it.for<readonly [string, number, number, Configuration<string>]>([
  ["a majority of 5", 4_000, 5, { quorums: majority(nodes(5)) }],
  ["a majority of 3", 1_500, 3, { quorums: majority(nodes(3)) }],
  ["4 of 5 to prepare, 2 to accept", 1_500, 5, { quorums: flexible(nodes(5), { phase1: 4, phase2: 2 }) }],
  ["a grid of 6", 1_500, 6, { quorums: grid }],
  ["3 acceptors, one of 5 nodes the distinguished learner", 1_500, 5, distinguished],
])(
  "single-decree Paxos with %s is safe in %i fault runs, and decides at every node",
  async ([name, runs, count, configuration], { annotate }) => {
    const seen = new Logbook(sightings);
    expectConsensus(
      paxosCandidate(name, count, configuration.quorums, singleDecree(configuration)),
      runs,
      seen,
    );
    expect(seen.neverSeen).toEqual([]);
    await annotate(seen.report);
  },
);
