import { describe, expect, it } from "vitest";
import type { Cell } from "../../../../src/notebook/ipynb/types.ts";
import { restoreDependencies } from "../../../../src/programs/lab/shared/restore-dependencies.ts";

type NamedCell = Cell & { readonly id: string };

/** `ask: const ask = 1` is a cell `ask` with this code. */
const cells = (...texts: readonly string[]): readonly NamedCell[] =>
  texts.map((text) => {
    const [, id = "", source = ""] = /^([\w-]+): ([^]*)$/.exec(text) ?? [];
    return { cell_type: "code", id, source, metadata: {}, execution_count: null, outputs: [] };
  });

/** @param copy today's lesson with the learner's cells. @param before what the learner had. */
function kept(
  copy: readonly string[],
  { lesson, before }: Readonly<Record<"lesson" | "before", readonly string[]>>,
): readonly string[] {
  const notebook = { nbformat: 4 as const, nbformat_minor: 5, metadata: {}, cells: cells(...lesson) };
  const all = restoreDependencies(cells(...copy), cells(...before), { notebook, digest: "" });
  return all.map(({ id, source }) => `${id}: ${source}`);
}

describe("restoreDependencies", () => {
  const lesson = ["start: const wards = 5", "end: show(wards)"];

  it("restores the removed cells that a learner's cell needs, transitively, above that cell", () => {
    const before = [
      "night: const night = 1",
      "ask: const ask = () => night",
      "learner-1: ask()",
      "unused: 2",
    ];
    expect(
      kept(["start: const wards = 5", "learner-1: ask()", "end: show(wards)"], { lesson, before }),
    ).toEqual([
      "start: const wards = 5",
      "learner-earlier-night: const night = 1",
      "learner-earlier-ask: const ask = () => night",
      "learner-1: ask()",
      "end: show(wards)",
    ]);
  });

  it("restores only the import if the name came from a module", () => {
    const before = [
      'model: import { careless, show as draw } from "m"; const slow = 1',
      "learner-1: draw(careless)",
    ];
    expect(kept([...lesson, "learner-1: draw(careless)"], { lesson, before })).toEqual([
      'learner-earlier-imports: import { show as draw } from "m";\nimport { careless } from "m";',
      ...lesson,
      "learner-1: draw(careless)",
    ]);
  });

  it("places a restored cell so that it does not override the lesson's names", () => {
    const before = ["start: const wards = 3; const lights = 1", "learner-1: lights"];
    expect(
      kept(["start: const wards = 5", "learner-1: lights", "end: show(wards)"], { lesson, before }),
    ).toEqual([
      "learner-earlier-start: const wards = 3; const lights = 1",
      "start: const wards = 5",
      "learner-1: lights",
      "end: show(wards)",
    ]);
  });

  it("restores a declaration whose name now means something else", () => {
    const today = ["run: const run = await storm(rain, wind)"];
    const before = ["run: function run(seed: number) { return seed }", "learner-1: run(7)"];
    expect(kept([...today, "learner-1: run(7)"], { lesson: today, before })[1]).toMatch(
      /^learner-earlier-run/,
    );
  });

  it("restores nothing that is not needed", () => {
    const before = [
      "start: const wards = 5",
      "seed: const seed = 1",
      "learner-1: runs.map((seed) => seed + wards)",
    ];
    const copy = [...lesson, "learner-1: runs.map((seed) => seed + wards)"];
    expect(kept(copy, { lesson, before })).toEqual(copy);
  });

  it("handles cyclic dependencies", () => {
    const before = ["a: function a() { return b() }", "b: function b() { return a() }", "learner-1: a()"];
    expect(kept([...lesson, "learner-1: a()"], { lesson, before })).toHaveLength(5);
  });
});

it("restoreDependencies adds the lesson's version of an edited cell if later cells need its names", () => {
  const lesson = ["start: const wards = 5; const seats = 9", "end: show(wards, seats)"];
  const copy = ["start: const wards = 7", "end: show(wards, seats)"];
  expect(kept(copy, { lesson, before: copy })).toEqual([`learner-lesson-${lesson[0]}`, ...copy]);
});
