import { runInNewContext } from "node:vm";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import type { Cell, Notebook } from "../../../src/kernel/ipynb/types.ts";
import { lessonCells, ourMetadata, withLabFields } from "../../../src/lab/shared/cells.ts";
import { openCopy, savedCopy, workingCopy } from "../../../src/lab/shared/merge.ts";
import { always } from "../../support/always.ts";

/** `ask: const ask = 1` is a cell `ask` with this code. A cell is text if it starts with `#` or a capital letter. `task` is a task. */
const notebookOf = (texts: readonly string[]): Notebook => ({
  nbformat: 4,
  nbformat_minor: 5,
  metadata: {},
  cells: texts.map((text): Cell => {
    const [, id = "", source = ""] = /^([\w-]+): ([^]*)$/.exec(text) ?? [];
    return /^[#A-Z]/.test(source)
      ? { cell_type: "markdown", id, source, metadata: {} }
      : {
          cell_type: "code",
          id,
          source,
          metadata: id === "task" ? { nbgrader: { solution: true } } : {},
          execution_count: null,
          outputs: [],
        };
  }),
});
const version = (texts: readonly string[]) => ({ notebook: notebookOf(texts), digest: texts.join() });

const copyOf = (lesson: readonly string[], mine: readonly string[]): Notebook =>
  savedCopy(null, version(lesson), lessonCells(notebookOf(mine)), new Date(0));

const update = (copy: Notebook, lesson: readonly string[]) =>
  openCopy(workingCopy(copy, version(lesson)), version(lesson))!;

const end = "learner-work-on-earlier-versions";
const endSection = [end, "learner-from: ### From “Introduction”"];
const listed = ({ cells }: Notebook): readonly string[] =>
  cells.map(({ id, cell_type: type, source }) =>
    id === end ? id : `${id}${type === "raw" ? " (raw)" : ""}: ${source}`,
  );

const updated = (before: readonly string[], mine: readonly string[], after: readonly string[]) =>
  listed(update(copyOf(before, mine), after).notebook);

describe("an edited cell", () => {
  const before = ["start: const wards = 5", "use: show(wards)"];
  const mine = ["start: const wards = 7", "use: show(wards)"];

  it("keeps the edit if the course has not changed the cell", () => {
    expect(updated(before, mine, [...before, "more: wards + 1"])).toEqual([...mine, "more: wards + 1"]);
  });

  it("gets the course's new version, with the learner's below it", () => {
    expect(updated(before, mine, ["start: const wards = [5]", "use: show(wards[0])"])).toEqual([
      "start: const wards = [5]",
      "learner-replaced-start (raw): const wards = 7",
      "use: show(wards[0])",
    ]);
  });

  it("keeps one version for each update that has replaced it", () => {
    const second = update(copyOf(before, mine), ["start: const wards = 6"]);
    const cells = lessonCells(second.notebook);
    const again = cells.with(0, { ...cells[0]!, source: "const wards = 8" });
    const copy = savedCopy(second, version(["start: const wards = 6"]), again, new Date(0));
    expect(listed(update(copy, ["start: const wards = 9"]).notebook)).toEqual([
      "start: const wards = 9",
      "learner-replaced-start-2 (raw): const wards = 8",
      "learner-replaced-start (raw): const wards = 7",
    ]);
  });

  it("moves to the end if the edit dropped a name that new code needs", () => {
    const start = "start: const wards = 5; const seats = 9";
    expect(updated([start], ["start: const wards = 7"], [start, "use: show(seats)"])).toEqual([
      start,
      "use: show(seats)",
      ...endSection,
      "learner-start: const wards = 7",
    ]);
  });

  it("moves to the end if an earlier release supplied the names that it dropped in an extra cell", () => {
    const lesson = ["start: const wards = 5; const seats = 9", "use: show(seats)"];
    const extra = `learner-lesson-${lesson[0]}`;
    const copy = copyOf([extra, ...lesson], [extra, "start: const wards = 7", lesson[1]!]);
    expect(listed(update(copy, lesson).notebook)).toEqual([
      ...lesson,
      ...endSection,
      "learner-start: const wards = 7",
    ]);
  });

  it("stays beside its cell when the learner's cells below it move to the end", () => {
    const old = ["gone: const gone = 1", ...before];
    const second = ["gone: const gone = 1", "start: const wards = 6"];
    const first = update(copyOf(old, [old[0]!, mine[0]!, "learner-1: gone + 1"]), second).notebook;
    expect(listed(update(first, second.slice(1)).notebook).slice(0, 3)).toEqual([
      second[1],
      "learner-replaced-start (raw): const wards = 7",
      end,
    ]);
  });

  it("moves to the end, with what it needs, if the edit uses a name that is gone", () => {
    const old = ["start: const wards = 5", "sum: const sum = 1"];
    expect(updated(old, [old[0]!, "sum: const sum = wards"], [old[1]!])).toEqual([
      old[1],
      ...endSection,
      `learner-earlier-${old[0]}`,
      "learner-sum: const sum = wards",
    ]);
  });

  it("moves to the end if both versions use a name whose meaning the course has changed", () => {
    const old = ["run: function run(seed: number) { return seed }", "use: show(run(1))"];
    const after = ["run: const run = await storm(rain, wind)", "use: show(run)"];
    expect(updated(old, [old[0]!, "use: show(run(2))"], after)).toEqual([
      ...after,
      ...endSection,
      `learner-earlier-${old[0]}`,
      "learner-use: show(run(2))",
    ]);
  });

  describe("beside a function whose parameters the course has moved", () => {
    const body = "{ return { name: 'store', initial, step, rule } }";
    const old = [`code: function store(rule) ${body}`, "use: show(store(majority))"];
    const after = [
      `code: function store(sites, rule = majority) ${body}`,
      "use: show(store(three, majority))",
    ];

    it("moves to the end if it calls the function", () => {
      expect(updated(old, [old[0]!, "use: show(store(all))"], after)).toEqual([
        ...after,
        ...endSection,
        `learner-earlier-${old[0]}`,
        "learner-use: show(store(all))",
      ]);
    });

    it("moves to the end if it declares the function", () => {
      const edit = `${old[0]} // mine`;
      expect(updated(old, [edit, old[1]!], after)).toEqual([...after, ...endSection, `learner-${edit}`]);
    });
  });

  it("moves to the end once a later update has removed what the version set aside needs", () => {
    const second = ["seats: const seats = 9", "start: const wards = 6"];
    const first = update(
      copyOf([second[0]!, before[0]!], [second[0]!, "start: const wards = seats"]),
      second,
    );
    expect(listed(first.notebook).at(-1)).toBe("learner-replaced-start (raw): const wards = seats");
    expect(listed(update(first.notebook, second.slice(1)).notebook).slice(0, 2)).toEqual([second[1], end]);
  });

  it("is set aside if an earlier release left the conflict open, although the lesson is the same", () => {
    const copy = copyOf(before, mine);
    const { start: _, ...courseTexts } = ourMetadata(copy.metadata)["courseTexts"] as Record<string, string>;
    const opened = update(withLabFields(copy, { courseTexts }), before);
    expect(listed(opened.notebook)).toEqual([
      before[0],
      "learner-replaced-start (raw): const wards = 7",
      before[1],
    ]);
    expect(update(opened.notebook, before).lessonChanged).toBe(false);
  });
});

describe("the solution of a task", () => {
  const check = "check: judge(rule)";
  const before = ["task: const rule = () => 0 // hint", check];
  const after = ["task: const rule = () => 0", check];
  const solved = ["task: const rule = (reports) => highest(reports).value", check];

  it("stays when the stub changes", () => {
    expect(updated(before, solved, after)).toEqual(solved);
  });

  it("gets the import that has moved into the stub", () => {
    const line = 'import { highest } from "m";';
    const setup = `setup: ${line}`;
    expect(
      updated([setup, ...before], [setup, ...solved], [`task: ${line} const rule = () => 0`, check]),
    ).toEqual([`task: ${line}\nconst rule = (reports) => highest(reports).value`, check]);
  });

  it("returns to its task if an earlier release set it aside, unless the learner has solved it again", () => {
    const updatedBeside = (task: string) => {
      const copy = copyOf(after, [task, `learner-replaced-${solved[0]}`, check]);
      const cells = copy.cells.with(1, {
        cell_type: "raw",
        id: "learner-replaced-task",
        source: copy.cells[1]!.source,
        metadata: {},
      });
      return listed(update({ ...copy, cells }, ["title: # New", ...after]).notebook).slice(1);
    };
    expect(updatedBeside(after[0]!)).toEqual(solved);
    expect(updatedBeside("task: const rule = () => 1")).toEqual([
      "task: const rule = () => 1",
      "learner-replaced-task (raw): const rule = (reports) => highest(reports).value",
      check,
    ]);
  });

  it("moves to the end if the check now calls another function, and the notice leads to the task", () => {
    const renamed = ["task: const choose = () => 0", "check: judge(choose)"];
    const { notebook, changes } = update(copyOf(before, solved), renamed);
    expect(listed(notebook)).toEqual([...renamed, ...endSection, `learner-${solved[0]}`]);
    expect(changes?.flatMap(({ links }) => links.flatMap(({ cell }) => cell ?? []))).toEqual(["task", end]);
  });
});

it("an update brings back deleted code, which new code may need, but not deleted text", () => {
  const before = ["intro: Some text", "helper: const helper = 1"];
  expect(updated(before, [], [...before, "use: helper + 1"])).toEqual([before[1], "use: helper + 1"]);
});

it("an update takes a cell's metadata from the course, and strips it from a cell that is gone", () => {
  const marked = (cell: Cell): Cell => ({
    ...cell,
    metadata: { tags: ["old"], paxoslab: { checkedBy: "check" } },
  });
  const copy = copyOf(["a: const a = 1", "b: const b = 2"], ["a: const a = 1", "b: const b = 3"]);
  const { cells } = update({ ...copy, cells: copy.cells.map(marked) }, ["a: const a = 1"]).notebook;
  expect(cells.filter(({ cell_type: type }) => type === "code").map(({ metadata }) => metadata)).toEqual([
    {},
    {},
  ]);
});

describe("the learner's work on earlier versions", () => {
  const before = [
    "duels: ## Duels",
    'night: import { storm, calm } from "m"; const night = 1',
    "duel: const duel = storm(night)",
    "votes: ## Votes",
    "count: const count = 3",
  ];
  const after = ["votes: ## Votes", "count: const count = 3"];
  const mine = before.toSpliced(2, 1, "duel: const duel = storm(night) // mine", "learner-1: My note");

  it("comes last, says where it came from, and brings the old code that it needs", () => {
    expect(updated(before, mine, after)).toEqual([
      ...after,
      end,
      "learner-from: ### From “Duels”",
      `learner-earlier-${before[1]}`,
      "learner-duel: const duel = storm(night) // mine",
      "learner-1: My note",
    ]);
  });

  it("stays as it is in the next update", () => {
    const first = update(copyOf(before, mine), after).notebook;
    const next = [...after, "night: const night = 2"];
    expect(listed(update(first, next).notebook)).toEqual([...next, ...listed(first).slice(after.length)]);
  });

  it("takes a cell that has lost an import, and restores only that import", () => {
    expect(updated(before, [...before, "learner-1: calm(count)"], after).slice(after.length)).toEqual([
      end,
      "learner-from: ### From “Votes”",
      "learner-earlier-count: const count = 3",
      'learner-earlier-imports: import { calm } from "m";',
      "learner-1: calm(count)",
    ]);
  });

  it("takes a cell for which a name now means something else", () => {
    const old = ["run: function run(seed: number) { return seed }"];
    expect(
      updated(old, [...old, "learner-1: run(7)"], ["run: const run = await storm(rain, wind)"]),
    ).toContain(`learner-earlier-${old[0]}`);
  });

  it("takes a cell that overrides a name for new code, but not one that does so for code that the learner knew", () => {
    const old = ["start: const wards = 5", "use: show(wards)"];
    const own = old.toSpliced(1, 0, "learner-1: const wards = 7");
    expect(updated(old, own, ["title: # New", ...old])).toEqual(["title: # New", ...own]);
    expect(updated(old, own, [...old, "more: wards + 1"]).slice(-3)).toEqual([
      end,
      "learner-from: ### From “Introduction”",
      own[1],
    ]);
  });

  it("takes a note whose heading's id now belongs to another subject, but not one whose paragraph was dropped", () => {
    const old = ["p: ## Duels never end", "votes: ## Votes", "link: A linking paragraph"];
    const own = [old[0]!, "learner-1: On duels", old[1]!, old[2]!, "learner-2: On votes"];
    expect(updated(old, own, ["p: ## Leases", old[1]!])).toEqual([
      "p: ## Leases",
      old[1],
      "learner-2: On votes",
      end,
      "learner-from: ### From “Duels never end”",
      "learner-1: On duels",
    ]);
  });

  it("does not take a cell that still fits", () => {
    const own = [...before, "learner-1: runs.map((night) => night + count)"];
    expect(updated(before, own, after)).toEqual([...after, own.at(-1)]);
  });

  it("handles cyclic dependencies", () => {
    const old = ["a: function a() { return b() }", "b: function b() { return a() }"];
    expect(updated(old, [...old, "learner-1: a()"], after).slice(-3)).toEqual([
      `learner-earlier-${old[1]}`,
      `learner-earlier-${old[0]}`,
      "learner-1: a()",
    ]);
  });
});

it("whatever an update does, comments and cells with names of their own change no value of the lesson, and are kept", async () => {
  const names = ["a", "b", "c"];
  const cell = fc.record({
    name: fc.constantFrom(...names),
    uses: fc.constantFrom(...names),
    adds: fc.nat(2),
  });
  const lesson = fc
    .uniqueArray(fc.tuple(fc.nat(7), cell), { selector: ([id]) => id, maxLength: 6 })
    .map((cells) => [
      "start: var a = 1, b = 2, c = 3",
      ...cells.map(
        ([id, { name, uses, adds }]) => `c${id}: var ${name} = ${uses} * 3 + ${adds}; log("c${id}", ${name})`,
      ),
    ]);
  /** Runs the cells from top to bottom, and returns what those of the lesson log. */
  const run = ({ cells }: Notebook): readonly unknown[] => {
    const logged: unknown[] = [];
    const code = cells.filter(({ cell_type: type }) => type === "code");
    const scripts = code.map(({ id, source }) => `running = "${id}"; ${source}`);
    const scope = { running: "", log: (_: string, value: number) => logged.push([scope.running, value]) };
    runInNewContext(scripts.join("\n"), scope);
    return logged.filter((entry) => !String(entry).startsWith("learner-"));
  };
  await always(
    fc.property(lesson, lesson, fc.array(fc.nat(2), { minLength: 7 }), (before, after, deeds) => {
      const mine = before.flatMap(
        (text, index) =>
          [
            [text],
            [`${text} // mine ${index}`],
            [text, `learner-${index}: var own${index} = a + b // mine ${index}`],
          ][deeds[index]!]!,
      );
      const { notebook } = update(copyOf(before, mine), after);
      expect(run(notebook)).toEqual(run(notebookOf(after)));
      const written = notebookOf(mine.filter((text) => text.includes("mine"))).cells.map(
        ({ source }) => source,
      );
      expect(notebook.cells.map(({ source }) => source)).toEqual(expect.arrayContaining(written));
    }),
    200,
  );
});
