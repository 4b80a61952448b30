import type { ServerFactory } from "../../../../src/tools/projects/index.ts";
import {
  courseMultiPaxos,
  courseRaft,
  keyValueMachine,
  withCalls,
} from "../../../../src/judge/scores/course-servers.ts";
import { zab } from "../../../../src/protocols/zab/index.ts";

const courseZab: ServerFactory = ({ servers, snapshotEvery }) =>
  withCalls(zab({ processes: servers, service: keyValueMachine, snapshotEvery }), servers);

export const courseServers = {
  "the course's Multi-Paxos": courseMultiPaxos,
  "the course's Raft": courseRaft,
  "the course's Zab": courseZab,
};
