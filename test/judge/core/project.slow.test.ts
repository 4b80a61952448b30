import { readFileSync } from "node:fs";
import { describe, expect, it, vi } from "vitest";
import {
  complaint,
  isPass,
  loadExercise,
  runOf,
  verdictText,
  type Verdict,
} from "../../../src/judge/core/index.ts";
import { maximumOf, worthOf } from "../../../src/judge/core/points.ts";
import { withRunPage } from "../../../src/judge/study/failure-files.ts";
import type { Checked } from "../../../src/judge/study/solution-runner.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { stubFile } from "../stubs/slugs.ts";
import { kvServerWith, repliesFirst } from "../../tools/projects/kv-server-edits.ts";
import { plantedBugs } from "../../tools/projects/planted/index.ts";
import { referenceText, solutionText } from "../../tools/projects/solutions/index.ts";
import { projects } from "./all-exercises.ts";
import { judgedText } from "./from-text.ts";

const work = folderOfSuite();
const kvServer = await loadExercise("kv-server");
const outcomesOf = ({ cases }: Verdict): readonly string[] => cases.map(({ outcome }) => outcome.kind);
const firstComplaint = ({ cases }: Verdict): string | null =>
  cases.map(({ outcome }) => complaint(outcome)).find(Boolean) ?? null;

it("a project whose `server` loops is told so in a whole sentence", async () => {
  const verdict = await judgedText(kvServer, "export function server() { for (;;); }");
  expect(firstComplaint(verdict)).toMatch(/^`server` never ends/);
});

describe("the stages of a project", () => {
  it.each(projects)("give the stub of $slug no points, and stop at the first", async (project) => {
    const verdict = await judgedText(project, readFileSync(stubFile(project.slug), "utf8"));
    expect(verdict.points).toBe(0);
    expect(outcomesOf(verdict)).toEqual(["failed", ...project.cases.slice(1).map(() => "not run")]);
    expect(firstComplaint(verdict)).toContain("was not answered");
  });

  it.each(projects)("are listed with their points in the README of $slug", (project) => {
    const { slug, cases } = project;
    const task = readFileSync(stubFile(slug).replace(/[\w-]+\.ts$/, "README.md"), "utf8");
    const weights = cases.map(({ points }) => points);
    for (const [index, points] of worthOf(weights, maximumOf(project)).entries())
      expect(task).toContain(`| ${cases[index]!.name} | ${points} |`);
  });

  it.each([
    ["executes a retry again", 4.8, "was applied twice"],
    ["never persists", 4.5, "restart"],
    ["remembers every call", 6.75, "may grow with the data"],
  ])(
    "give a server that %s the %d points of the scenarios that it passes, and explain why",
    async (name, points, explanation) => {
      const { text } = plantedBugs.find((bug) => bug.project === "kv-server" && bug.name === name)!;
      const verdict = await judgedText(kvServer, text);
      expect(verdict).toMatchObject({ points, of: 10, harm: null, disqualified: null });
      expect(verdictText(verdict)).toContain(explanation);
    },
  );

  it("accept a class with private fields, and one that depends on the order of a Map", async () => {
    const text = solutionText("class-paxos")
      .replaceAll(/\bvoters\b/g, "#voters")
      .replace(
        "this.waiting.clear();",
        "this.wanted = String([...this.waiting.keys()][0]);\nthis.waiting.clear();",
      );
    expect((await judgedText(await loadExercise("paxos-server"), text)).points).toBe(10);
  });

  it("do not disqualify a class that compares with a constant", async () => {
    const text = solutionText("class-paxos")
      .replace("class Server", "const none = { round: 0, node: 0 };\nclass Server")
      .replace("ballot = { round: 0, node: 0 };", "ballot = none;")
      .replace(
        "if (this.wanted !== null) return;",
        "if (this.wanted !== null || this.ballot === none) return;",
      );
    expect((await judgedText(await loadExercise("paxos-server"), text)).disqualified).toBeNull();
  });

  it("try inherited keys last, and explain them", async () => {
    const { text } = plantedBugs.find(({ name }) => name === "finds the keys that every object inherits")!;
    const verdict = await judgedText(kvServer, text);
    expect(outcomesOf(verdict)).toEqual(["passed", "passed", "passed", "failed"]);
    expect(firstComplaint(verdict)).toContain('Every object inherits a property "constructor"');
    expect(verdictText(verdict)).toContain(
      "this stage tests unusual strings, and that is the part that failed",
    );
    expect(verdictText(verdict)).not.toContain("may grow with the data");
  });

  it("report the same failure with every seed", async () => {
    const [one, other] = [
      await judgedText(kvServer, repliesFirst, { seed: 1 }),
      await judgedText(kvServer, repliesFirst, { seed: 2 }),
    ];
    expect(one.points).toBe(7.05);
    expect(verdictText(other)).toBe(verdictText(one));
  });

  it("leave the points as they are when the bonus stage fails", async () => {
    const paxos = await loadExercise("paxos-server");
    const slow = referenceText("paxos-server").replace("export function server", "function eager").concat(`
      // Ignores the first attempt of every call, which delays it without making the protocol wrong.
      export function server(options) {
        const protocol = eager(options);
        return {
          name: "hesitant",
          initial: (self) => ({ inner: protocol.initial(self), hasWaited: false }),
          step({ inner, hasWaited }, input, context) {
            if (!hasWaited && input.message?.kind === "call") return { state: { inner, hasWaited: true }, effects: [] };
            const { state, effects } = protocol.step(inner, input, context);
            return { state: { inner: state, hasWaited }, effects };
          },
        };
      }`);
    // The stages in between take half a minute, and have no bearing on the bonus.
    const first = paxos.cases[0]!;
    const verdict = await judgedText({ ...paxos, cases: [first] }, slow);
    expect(verdict).toMatchObject({
      points: 10,
      of: 10,
      bonus: { of: 0, outcome: { kind: "failed" } },
    });
    expect(verdictText(verdict)).toContain("○ decides in two message delays (bonus)");
    expect(verdictText(verdict)).not.toMatch(/✗|The failing run/);

    vi.stubEnv("PAXOSLAB_WORK", work);
    const shown = await withRunPage({
      kind: "judged",
      slug: "paxos-server",
      file: "paxos-server.ts",
      verdict,
    } as Checked);
    vi.unstubAllEnvs();
    expect(shown.kind === "judged" && shown.verdict.remarks?.at(-1)).toContain(
      "the run of the optional bonus stage",
    );
  });
});

describe("the report of a project's failing run", () => {
  it("mentions a disk write that a crash prevented", async () => {
    expect(verdictText(await judgedText(kvServer, repliesFirst))).toMatch(
      /sends “reply” .* Server 0 crashes before it can write to disk\./s,
    );
  });

  it("shows the restarts and each server's timers if a call is never answered", async () => {
    const { text } = plantedBugs.find(
      (bug) => bug.project === "replicated-store" && bug.name === "sets no timer after a restart",
    )!;
    const report = verdictText(await judgedText(await loadExercise("replicated-store"), text));
    expect(report).toMatch(/server 0 is down.*\n.*server 1 has no timer running/);
    expect(report).toMatch(/\d+\. Server 1 restarts[^]*steps omitted/);
  });
});

describe("the project judge accepts common coding styles", () => {
  it.each([
    [
      "a copy of the state that helper closures and a class modify",
      `(given, input, context) => {
        class Outbox {
          #effects = [];
          add(effect) { this.#effects.push(effect); }
          get effects() { return this.#effects; }
        }
        const state = structuredClone(given);
        const outbox = new Outbox();
        let count = 0;
        const emit = (effect) => { count++; outbox.add(effect); };
        const next = inner.step(given, input, context);
        next.effects.forEach(emit);
        Object.assign(state, next.state);
        state.unused = undefined;
        console.log(count, state);
        return { state, effects: outbox.effects };
      }`,
    ],
    [
      "a step that calls choose",
      `(state, input, context) =>
        input.kind === "message" && choose(context, [1, 2, 3]) + choose(context, [0, 10]) === 13
          ? unchanged(state)
          : inner.step(state, input, context)`,
    ],
  ])("%s", async (_, step) => {
    const { log } = console;
    console.log = () => undefined;
    const verdict = await judgedText(kvServer, kvServerWith(step)).finally(() => (console.log = log));
    expect(firstComplaint(verdict)).toBeNull();
    expect(isPass(verdict)).toBe(true);
  });
});

describe("a step that breaks the contract fails its stage with a run", () => {
  it.each([
    [
      "throws",
      "input.message.missing.field",
      /^Server 0 failed on the message .* threw TypeError: .* \(kv-server\.ts, line \d+\)$/,
    ],
    ["loops forever", "for (;;);", /^Server 0 failed on the message .*: `step` never ends/],
    ["modifies its state", "state.data.x = 1", /changed its state or its input in place/],
    ["returns a Map", "return { state: new Map(), effects: [] }", /the state must be plain data.* a Map/],
    ["returns nothing", "return", /returned nothing instead of \{ state, effects \}/],
  ])("if it %s", async (_, mistake, sentence) => {
    const text = kvServerWith(`(state, input, context) => {
      if (input.kind === "message") { ${mistake}; }
      return inner.step(state, input, context);
    }`);
    const verdict = await judgedText(kvServer, text);
    expect(outcomesOf(verdict)).toEqual(["failed", "not run", "not run", "not run"]);
    expect(firstComplaint(verdict)).toMatch(sentence);
    expect(runOf(verdict.cases[0]!.outcome)?.story.at(-1)).toContain("receives");
  });
});

it("the project judge disqualifies a server with state in a module variable, and reports it", async () => {
  const text = kvServerWith(
    `(state, input, context) => {
      if (input.kind === "start" && input.persisted !== null) return unchanged(disk);
      const next = inner.step(state, input, context);
      disk = next.state;
      return next;
    }`,
    "let disk = null;",
  );
  const { points, disqualified } = await judgedText(kvServer, text);
  expect(points).toBe(0);
  expect(disqualified?.sentence).toContain("You keep `disk` in a variable");
});
