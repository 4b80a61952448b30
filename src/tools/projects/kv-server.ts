import type { Profile } from "../../engine/rounds/index.ts";
import { keyValueService as service } from "./key-value.ts";
import { answerDeadline, type Project } from "./project.ts";
import { putsOnly, releasedStoreRuns } from "./released-runs.ts";
import {
  answers,
  calm,
  crashBeforeWrite,
  lossy,
  powerFailure,
  repeatedCall,
  scenario,
  storage,
} from "./scenarios.ts";
import { stageOf, type StagePlan } from "./stage.ts";
import {
  awkwardData,
  crashesAfterUnusualWrites,
  emptyPut,
  generatedData,
  manyClients,
  manyKeys,
} from "./workloads.ts";

export const appends = { write: "append x", read: "get x" };

/** Every kind of operation, on keys that exist and on keys that do not. */
export const everyOperation = [
  "get x",
  "put x",
  "get x",
  "append x",
  "get x",
  "get y",
  "append y",
  "get y",
  "put x",
  "get x",
  "get y",
];

export const keyValueProfile = {
  clients: [2, 4, 6, 6],
  workloads: [
    ["append x"],
    ["append x", "append x", "get x"],
    ["append x", "append x", "get x"],
    ["append x", "get x"],
    ["put x", "append x", "get x", "get x", "append y", "get y"],
  ],
  read: "get x",
  deadline: answerDeadline,
} satisfies Partial<Profile>;

const profile = { ...keyValueProfile, servers: [1], snapshotEvery: [1, 4], terms: [2, 4, 8] };

const powerFailures = powerFailure(1, appends, 6, 4);

const stages: readonly StagePlan[] = [
  {
    id: "answers-calls",
    name: "answers calls",
    points: 2,
    why: "On a network without faults, get, put and append must return what a single map would.",
    scenarios: [scenario(1, [answers(everyOperation)]), calm(1, appends)],
  },
  {
    id: "executes-each-call-exactly-once",
    name: "executes each call exactly once",
    points: 3,
    why: "A client repeats a call whose reply is lost, and the network may deliver an old call again at any time.",
    scenarios: [repeatedCall(appends, false), lossy(1, appends, 24, 1), lossy(1, appends, 24, 2)],
    adversary: { profile: { ...profile, hasCrashes: false }, steps: 15_000 },
  },
  {
    id: "survives-restarts",
    name: "survives restarts",
    points: 3,
    why: "A crash may strike between any two effects. It must neither lose an acknowledged write nor let a repeated call run again.",
    // A server that never writes cannot crash before a write.
    needs: powerFailures,
    scenarios: [
      ...powerFailures,
      repeatedCall(appends, true),
      crashBeforeWrite(appends, 0),
      crashBeforeWrite(appends, 1),
      emptyPut(1),
    ],
    adversary: { profile: { ...profile, hasCrashes: true }, steps: 30_000 },
    workloads: [manyClients(1, 5, 27), manyKeys(1, 270)],
  },
  {
    id: "keeps-its-storage-bounded",
    name: "keeps its storage bounded",
    points: 2,
    why: "The state and the disk may grow with the data and the number of clients, but not with the number of calls. This last stage also tries unusual keys and values.",
    scenarios: [storage(1, [], "return"), awkwardData(1)],
    workloads: [
      generatedData(1),
      crashesAfterUnusualWrites(1),
      releasedStoreRuns(1, [storage(1, [], "return", putsOnly)]),
    ],
  },
];

export const kvServer: Project = {
  slug: "kv-server",
  service,
  servers: [1],
  stages: stages.map((plan) => stageOf(service, plan)),
};
