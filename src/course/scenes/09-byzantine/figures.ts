import type { Run } from "../../../engine/sim/index.ts";
import { show } from "../../../figures/index.ts";
import { byzantineGroup } from "../../../protocols/byzantine/index.ts";
import { milliseconds, type StateMachine } from "../../../protocols/core/index.ts";
import { pbft, type Pbft } from "../../../protocols/pbft/index.ts";
import { simulate } from "../../../tools/verify/index.ts";
import { pbftSheet } from "../../games/index.ts";
import { steadyNetwork } from "../../scenarios/index.ts";
import { submit } from "../../scenarios/schedule.ts";
import { showSpaceTime } from "../output.ts";

/** Draws the sheets of PBFT that have these names. */
export function pbftSheets(...names: readonly Parameters<typeof pbftSheet>[0][]): void {
  for (const name of names) show(pbftSheet(name));
}

const client = 4;
const echo: StateMachine<null, string, string> = {
  name: "echo",
  initial: null,
  apply: (state, command) => ({ state, result: command }),
};

/** Draws a view change that preserves a request, and the phases of a run without faults, which it returns. */
export function viewChangeAndPhases(): Run<Pbft<null, string, string>> {
  pbftSheets("view change");
  const run = simulate({
    protocol: pbft({ group: byzantineGroup(4), service: echo }),
    nodes: ["Bandra", "Kurla", "Andheri", "Dadar", "client"],
    network: steadyNetwork,
    seed: 1,
    untilTime: milliseconds(55),
    schedule: [submit(client, { kind: "execute", client: 0, sequence: 1, command: "drains" })],
  });
  showSpaceTime(run.trace, {
    title: "The phases of one request, when nothing fails",
    nodes: [client, 0, 1, 2, 3],
    messageLabels: true,
    filter: ({ from, to }) => from !== to,
    roles: {
      request: { phase: "other", part: "question" },
      "pre-prepare": { phase: "phase1", part: "question" },
      prepare: { phase: "phase1", part: "answer" },
      commit: { phase: "phase2", part: "question" },
      reply: { phase: "decision", part: "answer" },
    },
    words: {
      message: (message) => Object(message).kind,
      request: () => "asks",
      decision: (done) => (Object(done).kind === "executed" ? "executes" : "done"),
    },
  });
  return run;
}
