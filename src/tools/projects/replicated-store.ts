import { keyValueService as service } from "./key-value.ts";
import { appends, everyOperation, keyValueProfile } from "./kv-server.ts";
import type { Project } from "./project.ts";
import { putsOnly, releasedStoreRuns } from "./released-runs.ts";
import {
  answers,
  blackout,
  calm,
  laggingMinority,
  lossy,
  powerFailure,
  rollingOutage,
  scenario,
  storage,
  storageWhileCutOff,
} from "./scenarios.ts";
import { stageOf, type StagePlan } from "./stage.ts";
import {
  awkwardData,
  crashesAfterUnusualWrites,
  emptyPut,
  generatedData,
  longLog,
  manyClients,
  manyKeys,
  retriesAfterSnapshots,
} from "./workloads.ts";

/** Servers that never talk to each other fail these, but pass a scenario in which the clients happen to ask only one of them. */
const replicating = [calm(3, appends), calm(5, appends)];

/** A cluster in which one server does all the work fails these, but passes a scenario in which that server stays up. */
const outages = [
  rollingOutage(3, appends, "down", 4),
  rollingOutage(3, appends, "cutOff", 1),
  rollingOutage(5, appends, "down", 1),
];

const stages: readonly StagePlan[] = [
  {
    id: "answers-calls",
    name: "answers calls",
    points: 2,
    why: "On a network without faults, the cluster must behave like a single map, whichever server a client calls first.",
    scenarios: [scenario(3, [answers(everyOperation)]), ...replicating],
  },
  {
    id: "copes-with-a-lossy-network",
    name: "copes with a lossy network",
    points: 3,
    why: "Messages are lost, duplicated and reordered. Each call must take effect once, and be answered when the network recovers.",
    scenarios: [
      blackout(3, appends, [appends.write]),
      lossy(3, appends, 18, 1),
      lossy(3, appends, 18, 2),
      lossy(5, appends, 12, 3),
    ],
  },
  {
    id: "survives-the-loss-of-a-minority",
    name: "survives the loss of a minority",
    points: 3,
    why: "Each server in turn crashes or is cut off. The others must carry on, and it must catch up when it returns.",
    needs: outages,
    scenarios: outages.toSpliced(2, 0, ...laggingMinority(3, appends, 10)),
  },
  {
    id: "survives-a-power-failure",
    name: "survives a power failure",
    points: 3,
    why: "All servers crash at once and only a majority returns, so every acknowledged write must be on their disks.",
    needs: outages,
    scenarios: [
      ...powerFailure(3, appends, 3, 4),
      ...powerFailure(3, appends, 2, 1),
      ...powerFailure(5, appends, 6, 4).slice(0, 2),
      emptyPut(3),
    ],
  },
  {
    id: "withstands-the-adversary",
    name: "withstands the adversary",
    points: 6,
    why: "An adversary picks the order of messages, timers and crashes. The history must stay linearizable, and a majority must recover afterwards.",
    scenarios: [],
    adversary: {
      profile: {
        ...keyValueProfile,
        servers: [3, 3, 3, 5, 5],
        snapshotEvery: [1, 1, 2, 4, 4, 100],
        terms: [2, 3, 3, 4, 6],
        hasCrashes: true,
      },
      steps: 130_000,
      clusters: [
        { servers: 3, clients: 9, snapshotEvery: 1, steps: 150_000 },
        { servers: 5, clients: 9, snapshotEvery: 100, steps: 310_000 },
        { servers: 3, clients: 9, snapshotEvery: 100, steps: 40_000 },
      ],
    },
    workloads: [retriesAfterSnapshots, manyClients(3, 5, 27), manyKeys(3, 270), longLog(70, 300)],
  },
  {
    id: "keeps-its-storage-bounded",
    name: "keeps its storage bounded",
    points: 3,
    why: "The state and the disk must not grow with the number of calls, even while a server is down, cut off or catching up. This last stage also tries unusual keys and values.",
    scenarios: [storage(3, [0], "return"), storage(3, [2], "stay down"), awkwardData(3)],
    workloads: [
      { covers: "300 calls while a server is cut off", schedules: () => storageWhileCutOff(3) },
      generatedData(3),
      crashesAfterUnusualWrites(3),
      releasedStoreRuns(3, [storage(3, [0], "return", putsOnly), storage(3, [2], "stay down", putsOnly)]),
    ],
  },
];

export const replicatedStore: Project = {
  slug: "replicated-store",
  service,
  servers: [3, 5],
  stages: stages.map((plan) => stageOf(service, { needs: replicating, ...plan })),
};
