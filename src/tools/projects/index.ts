import { kvServer } from "./kv-server.ts";
import { paxosServer } from "./paxos-server.ts";
import type { Project } from "./project.ts";
import { replicatedStore } from "./replicated-store.ts";

export { retryInterval, ScheduleError, scheduleLimits, type Schedule } from "../../engine/rounds/index.ts";
export {
  answerDeadline,
  type Project,
  type SearchOptions,
  type SearchProgress,
  type SearchResult,
  type ServerFactory,
  type ServerOptions,
  type Stage,
} from "./project.ts";
export { readSchedule, replay, systemsOf, type Failure, type Stall } from "./replay.ts";
export { kvServer, paxosServer, replicatedStore };

export const projects: readonly Project[] = [kvServer, paxosServer, replicatedStore];
export { quote, valuesIn } from "./values.ts";
