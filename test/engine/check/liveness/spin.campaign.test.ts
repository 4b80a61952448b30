import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { explore, type Model } from "../../../../src/engine/check/index.ts";
import type { Effect, Protocol } from "../../../../src/protocols/core/index.ts";
import { needs, whyNoProgram } from "../../../support/needs.ts";

/** Node 0 is what the question is about; its state says whether that has happened. */
interface Story {
  readonly state: string;
  readonly message: string;
  readonly request: never;
  readonly persisted: never;
  readonly timer: "t";
  readonly decision: never;
}

type Reaction = readonly [state: string, ...effects: Effect<Story>[]];

const send = (to: number, message: string): Effect<Story> => ({ kind: "send", to, message });
const timer: Effect<Story> = { kind: "set-timer", timer: "t", after: { min: 1, max: 1 } };

/** @param react gets the node, its state, and its input as a word: `start`, `ring` or the message. */
const story = (
  wanted: string,
  react: (node: number, state: string, input: string) => Reaction,
  surroundings: Partial<Model<Story>> = {},
): Model<Story> => ({
  protocol: {
    name: "story",
    initial: () => "begin",
    step(state, input, { self }) {
      const word = input.kind === "message" ? input.message : input.kind === "timer" ? "ring" : "start";
      const [next, ...effects] = react(self, state, word);
      return { state: next, effects };
    },
  } satisfies Protocol<Story>,
  nodes: 2,
  eventually: [{ name: wanted, holds: ({ nodes }) => nodes[0]!.state === wanted }],
  // Spin knows weak fairness, of processes: each kind of step is one.
  fairness: () => "weak",
  ...surroundings,
});

/** Each as in the file of its name, once right and once wrong. */
const stories: Readonly<Record<string, (isRight: boolean) => Model<Story>>> = {
  refund: (isRight) =>
    story("not paid", (node, state, input) => {
      if (input === "start") return node === 0 ? ["not paid"] : [state, send(0, "charge"), send(0, "refund")];
      if (input === "charge") return state === "cancelled" ? ["not paid"] : ["paid"];
      return isRight && state === "not paid" ? ["cancelled"] : ["not paid"];
    }),
  timer: (isRight) =>
    story("open", (node, state, input) => {
      if (input === "start") return node === 0 ? ["shut", timer] : [state, send(0, "wait")];
      if (input === "ring") return ["open"];
      if (node === 1) return [state, send(0, "wait")];
      return [state, ...(state === "shut" ? [timer] : []), ...(isRight ? [] : [send(1, "again")])];
    }),
  desks: (isRight) =>
    story("served", (node, state, input) => {
      if (input === "start") return node === 0 ? [state, send(0, "question")] : [state];
      if (input === "answer") return ["served"];
      return [state, node === 1 && isRight ? send(0, "answer") : send(1 - node, "question")];
    }),
  door: (isRight) =>
    story(
      "open",
      (node, state, input) => {
        if (input === "start") return node === 0 ? ["shut", send(1, "hello")] : [state];
        if (input === "answer") return ["open"];
        return ["answered", ...(isRight || state !== "answered" ? [send(0, "answer")] : [])];
      },
      {
        crashes: { most: 1, restart: "sooner or later" },
        constraint: { name: "the friend stays up", holds: ({ nodes }) => nodes[1]!.isUp },
      },
    ),
  retry: (isRight) =>
    story(
      "served",
      (node, state, input) => {
        if (input === "start") return node === 0 ? ["asks", timer, send(1, "question")] : [state];
        if (input === "ring")
          return isRight && state === "asks" ? [state, timer, send(1, "question")] : [state];
        return input === "question" ? [state, send(0, "reply")] : ["served"];
      },
      { network: { kind: "unordered", loss: 1 }, timers: "when quiet" },
    ),
};

/** Whether Spin finds a run in which what is wanted does not happen. */
function isBrokenForSpin(name: string, isRight: boolean): boolean {
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-spin-"));
  try {
    const program = join(import.meta.dirname, "spin", `${name}.pml`);
    execFileSync("spin", [`-DRIGHT=${isRight ? 1 : 0}`, "-a", program], { cwd: folder });
    execFileSync("gcc", ["-O1", "-w", "-o", "pan", "pan.c"], { cwd: folder });
    const output = execFileSync(join(folder, "pan"), ["-a", "-f"], { cwd: folder, encoding: "utf8" });
    return Number(/errors: (\d+)/u.exec(output)![1]) > 0;
  } finally {
    rmSync(folder, { recursive: true });
  }
}

test.each(Object.entries(stories))(
  "%s: Spin and this checker agree",
  needs(whyNoProgram("spin"), whyNoProgram("gcc")),
  (name, model) => {
    for (const isRight of [true, false]) {
      expect(explore(model(isRight)).violation === null, `this checker, right: ${isRight}`).toBe(isRight);
      expect(isBrokenForSpin(name, isRight), `Spin, right: ${isRight}`).toBe(!isRight);
    }
  },
);
