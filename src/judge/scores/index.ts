/** The scores of a replicated store that has passed every stage. They never affect a grade. */
import type { Scores } from "../../figures/index.ts";
import { courseMultiPaxos, courseRaft } from "./course-servers.ts";
import { measure, type Measured, type Measurements } from "./measure.ts";

export { measure, type Measured };

const measures: Readonly<Record<keyof Measurements, { readonly name: string; readonly digits: number }>> = {
  messages: { name: "Server messages per operation", digits: 1 },
  writes: { name: "Disk writes per operation", digits: 1 },
  latency: { name: "Latency (ms)", digits: 1 },
  idleMessages: { name: "Messages per second when idle", digits: 0 },
  recovery: { name: "Recovery from the worst crash (ms)", digits: 0 },
};

/** Puts a solution's measurements beside those of the course's protocols. */
export function scoresOf(own: Measurements): Scores {
  const all = [own, ...[courseMultiPaxos, courseRaft].map((server) => succeeded(measure(server)))];
  return {
    systems: ["Your store", "Multi-Paxos", "Raft"],
    measures: Object.entries(measures).map(([key, { name, digits }]) => ({
      name,
      digits,
      values: all.map((measured) => measured[key as keyof Measurements]),
    })),
  };
}

function succeeded(measured: Measured): Measurements {
  if ("problem" in measured) throw new Error(`A protocol of the course failed: ${measured.problem}`);
  return measured;
}
