/** The lessons' challenges. Two different designs meet each goal, and tuned constants do not, as test/lessons/challenges tests. */
import {
  duellingDesigns,
  durableDesigns,
  fastDesigns,
  logDesigns,
  type DesignCheck,
} from "../../course/designs/index.ts";
import type { Trial } from "../compare/index.ts";

/** What a goal limits: a percentile of the clients' wait, or a cost of the calm before the fault. */
export type Measure = "median" | "p95" | "p95 in delays" | "elections" | "messages";

export interface Goal {
  readonly name: string;
  readonly measure: Measure;
  readonly max: number;
}

export interface Challenge {
  readonly title: string;
  /** What the goals' names leave out. */
  readonly note: string;
  readonly cases: readonly { readonly trial: Trial; readonly goals: readonly Goal[] }[];
  readonly check: DesignCheck;
}

// A class keeps its own timeouts, so this one only sets how long a client waits in vain.
const usual: Trial = { nodes: 5, clients: 1, delay: 10, loss: 0, disk: 0, fault: "none", timeout: 10 };

const tail = (name: string, max: number, trial: Partial<Trial>, measure: Measure = "p95") => ({
  trial: { ...usual, ...trial },
  goals: [{ name, measure, max }],
});

const tailNote = "Each bar is the 95th percentile of the wait.";

/** Lesson 03. */
export const oneWriteFewer: Challenge = {
  title: "One write fewer",
  note: `Three nodes, 10 ms a message and 30 ms a write. ${tailNote}`,
  cases: [
    tail("all nodes up", 130, { nodes: 3, disk: 30 }),
    tail("one node down", 130, { nodes: 3, disk: 30, fault: "follower crashes" }),
  ],
  check: durableDesigns,
};

/** Lesson 04. */
export const unknownSpeed: Challenge = {
  title: "Retries on a network of unknown speed",
  note: `Five rivals, of which the first two to send accept crash. A client gives up after 160 message delays. ${tailNote}`,
  cases: [0.1, 2, 40, 800].map((delay) =>
    tail(
      `${delay} ms a message`,
      22,
      { clients: 5, delay, timeout: delay, fault: "leader crashes", crashes: 2 },
      "p95 in delays",
    ),
  ),
  check: duellingDesigns,
};

/** Lesson 05. */
export const shortPause: Challenge = {
  title: "A short pause when the leader crashes",
  note: "Five nodes, 2 ms a message and 20% loss. The leader crashes after a calm period, in which the elections and messages are counted.",
  cases: [
    {
      trial: { ...usual, delay: 2, loss: 0.2, fault: "leader crashes", timeout: 200, calm: 1_500 },
      goals: [
        { name: "median pause", measure: "median", max: 150 },
        { name: "needless elections", measure: "elections", max: 6 },
        { name: "messages", measure: "messages", max: 160 },
      ],
    },
  ],
  check: logDesigns,
};

/** Lesson 08. */
export const quickRecovery: Challenge = {
  title: "A quick recovery from a collision",
  note: `Five acceptors, of which one is down, and 10 ms a message. ${tailNote}`,
  cases: [
    tail("one client", 40, { fault: "follower crashes" }),
    tail("three clients at once", 60, { clients: 3, fault: "follower crashes" }),
  ],
  check: fastDesigns,
};
