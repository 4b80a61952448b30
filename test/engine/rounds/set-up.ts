import { projects, systemsOf } from "../../../src/tools/projects/index.ts";
import type { Profile, Schedule } from "../../../src/engine/rounds/index.ts";
import type { CorrectSolution } from "../../tools/projects/solutions/index.ts";

/** What a branching search of a project's solution needs. */
export function setUp({ project, server }: CorrectSolution, servers = 3) {
  const { service } = projects.find(({ slug }) => slug === project)!;
  const isPaxos = project === "paxos-server";
  const profile: Profile = {
    servers: [],
    clients: [],
    snapshotEvery: [],
    terms: [],
    workloads: isPaxos ? [["propose"]] : [["append x", "get x"]],
    read: isPaxos ? "propose" : "get x",
    hasCrashes: true,
    electsOnDemand: isPaxos,
  };
  const empty: Schedule = {
    version: 1,
    servers,
    clients: isPaxos ? 3 : 9,
    snapshotEvery: 2,
    seed: 1,
    rounds: [],
  };
  return { service, profile, empty, system: systemsOf(service, server)(empty) };
}
