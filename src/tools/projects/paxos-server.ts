import { nodes } from "../../protocols/core/index.ts";
import { consensusService as service } from "./consensus.ts";
import { answerDeadline, type Project } from "./project.ts";
import {
  blackout,
  calm,
  contention,
  fastDecision,
  laggingMinority,
  lossy,
  lostReplies,
  powerFailure,
  rollingOutage,
  splitBrain,
} from "./scenarios.ts";
import { releasedPaxosRuns } from "./released-runs.ts";
import { stageOf, type StagePlan } from "./stage.ts";
import { awkwardProposals, generatedProposals, manyProposers } from "./workloads.ts";

const proposals = { write: "propose", read: "propose" };

/** Servers that never talk to each other fail these, but pass a scenario in which the clients happen to ask only one of them. */
const agreeing = [
  calm(3, proposals),
  calm(5, proposals),
  contention(3, proposals, 1),
  contention(5, proposals, 2),
];

/** A cluster in which one server does all the work fails these, but passes a scenario in which that server stays up. */
const outages = [3, 5].map((servers) => rollingOutage(servers, proposals, "down", 4));

const stages: readonly StagePlan[] = [
  {
    id: "chooses-a-value",
    name: "chooses a value",
    points: 2,
    why: "On a network without faults, every client must learn the same proposed value, even if several propose at once.",
    scenarios: agreeing,
  },
  {
    id: "copes-with-a-lossy-network",
    name: "copes with a lossy network",
    points: 2,
    why: "Messages are lost, duplicated and reordered. Once the network recovers, every proposal must be answered.",
    scenarios: [
      blackout(3, proposals, []),
      ...[1, 2, 3, 4, 5, 6].map((seed) => lossy(seed > 4 ? 5 : 3, proposals, 3, seed)),
      lostReplies(3, proposals),
    ],
  },
  {
    id: "survives-the-loss-of-a-minority",
    name: "survives the loss of a minority",
    points: 2,
    why: "Any majority must be able to choose a value, and must find the value that another majority has chosen.",
    needs: outages,
    scenarios: [3, 5].flatMap((servers, index) => [
      ...laggingMinority(servers, proposals, 1),
      ...splitBrain(servers, proposals),
      outages[index]!,
    ]),
  },
  {
    id: "survives-a-power-failure",
    name: "survives a power failure",
    points: 2,
    why: "All servers crash at once and only a majority returns, so the chosen value must be on their disks.",
    needs: outages,
    scenarios: [3, 5].flatMap((servers) => powerFailure(servers, proposals, 1, 4)),
  },
  {
    id: "withstands-the-adversary",
    name: "withstands the adversary",
    points: 2,
    why: "An adversary picks the order of messages, timers and crashes. No order may lead to two different values. This stage also tries unusual values.",
    needs: outages,
    scenarios: awkwardProposals,
    isMostlySearch: true,
    adversary: {
      profile: {
        servers: [3, 5],
        clients: [4, 6],
        snapshotEvery: [4],
        terms: [2, 3, 4],
        workloads: [["propose"]],
        read: "propose",
        electsOnDemand: true,
        hasCrashes: true,
        deadline: answerDeadline,
      },
      steps: 150_000,
      clusters: [
        { servers: 3 },
        { servers: 3, steps: 60_000, ballots: 12 },
        { servers: 5 },
        { servers: 3, steps: 70_000, ballots: 102 },
        { servers: 3 },
        { servers: 5 },
        { servers: 3 },
        { servers: 5, steps: 100_000, ballots: 12 },
        { servers: 3, steps: 120_000 },
      ].map((cluster) => ({ clients: 3, snapshotEvery: 4, steps: 200_000, ...cluster })),
    },
    workloads: [manyProposers(20), generatedProposals, releasedPaxosRuns],
  },
  {
    id: "decides-in-two-message-delays",
    name: "decides in two message delays",
    points: 0,
    isBonus: true,
    why: "In an idle cluster without faults, a lone proposal at any server is answered after two message delays between servers.",
    scenarios: [3, 5].flatMap((servers) => nodes(servers).map((via) => fastDecision(servers, via))),
  },
];

export const paxosServer: Project = {
  slug: "paxos-server",
  service,
  servers: [3, 5],
  stages: stages.map((plan) => stageOf(service, { needs: agreeing, ...plan })),
};
