/** Opens one sample of each format that the releases store. The samples never change; a later format adds its own. */
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, it } from "vitest";
import { folderOfSuite } from "../../support/folders.ts";
import { run } from "../outputs/commands.ts";
import { clientOf, labIn, workshopIn } from "../outputs/servers.ts";
import { unpackSamples } from "../samples.ts";
import { program } from "../../support/program.ts";

export const releases = ["01e32498", "f1643c5e", "28cd3314", "509acf58", "4cf650b4", "f2ae0208"];

export function testSavedFiles(release: string): void {
  const place = { program, folder: folderOfSuite() };
  const isAtLeast = (first: string): boolean => releases.indexOf(release) >= releases.indexOf(first);
  const textOf = (file: string): string => readFileSync(join(place.folder, file), "utf8");

  /** Runs a command that must end with this exit code, and returns what it prints. */
  async function printed(line: string, code = 0): Promise<string> {
    const { status, stdout, stderr } = await run(place, line);
    expect(status, stderr).toBe(code);
    return stdout;
  }

  beforeAll(async () => {
    cpSync(join(import.meta.dirname, "../outputs/inputs"), place.folder, { recursive: true });
    await unpackSamples(release, place.folder);
  });

  it.each(["a work folder", "a work file"])(
    "%s has its notes, answers, solution, hints and remembered questions",
    async (kind) => {
      const work = kind === "a work folder" ? "work" : "opened";
      if (work === "opened") await printed("work open work.json --work opened");
      await using lab = await labIn(place, work);
      const ask = clientOf(lab.found["address"]!, `token ${lab.found["token"]}`);
      expect((await ask("GET lab/api/lessons/01-sums")).cells).toMatchObject([
        { id: "title" },
        { answer: { choice: "three", isSettled: true } },
        { id: "sum" },
        { source: "My note: ₹500 crore." },
      ]);
      expect((await ask("GET lab/api/course")).lessons[0].progress).toMatchObject({
        sections: 1,
        sectionsDone: 1,
      });
      const solution = await ask("GET lab/api/exercises/acceptor/solution");
      expect(solution.text).toBe(textOf("semester/submissions/hw1/senbela_1002_2_acceptor.ts"));
      expect((await ask("GET lab/api/exercises/acceptor")).progress.hints).toEqual([1]);
      if (isAtLeast("509acf58"))
        expect((await ask("GET lab/api/course")).levels).toEqual({ 3: { moves: [], best: 4 } });
      // Answered correctly on the 20th, so it is not due on the day after.
      expect(await ask("GET lab/api/recall/2026-12-21")).toMatchObject({
        questions: [],
        next: { titles: ["Sums"] },
      });
    },
  );

  it("a notebook keeps its outputs when it runs again", async () => {
    await printed("run ran/notebook.ipynb --out again");
    const outputsOf = (file: string): unknown => JSON.parse(textOf(file)).cells[0].outputs;
    expect(outputsOf("again/notebook.ipynb")).toEqual(outputsOf("ran/notebook.ipynb"));
  });

  it("a report keeps every field, and its course file gives the same marks", async () => {
    const report = JSON.parse(textOf("report.json"));
    expect(JSON.parse(await printed("grade --from report.json --format json"))).toMatchObject(report);
    const again = await printed(
      "grade --from report.json --course course.yaml --roster class.csv --format json",
    );
    expect(JSON.parse(again).grades).toMatchObject(report.grades);
  });

  if (isAtLeast("509acf58")) {
    it("the reports of shards merge into the grades of a whole run", async () => {
      const merged = await printed(
        "grade --from shard-0.json shard-1.json --course course.yaml --roster class.csv --format csv",
      );
      expect(merged).toBe(await printed("grade --from report.json --format csv"));
    });

    it("a semester's shards merge into the grades of a whole run", async () => {
      const shards = [0, 1].map((index) => `sharded-semester/grades/hw1/shards/${index}-of-2.json`);
      await printed(`semester grade hw1 --folder sharded-semester --from ${shards.join(" ")}`);
      expect(textOf("sharded-semester/grades/hw1/canvas.csv")).toBe(textOf("semester/grades/hw1/canvas.csv"));
    });
  }

  it("a semester folder gives the same totals", async () => {
    const totals = textOf("semester/grades/total.csv");
    await printed("semester total --folder semester");
    expect(textOf("semester/grades/total.csv")).toBe(totals);
  });

  it("a hand-in file is graded under its author's name, with the course file of semester init", async () => {
    const { grades } = JSON.parse(
      await printed(
        "grade hand-in --course new-semester/course.yaml --exercise acceptor --allow-weak-isolation --format json",
      ),
    );
    expect(grades).toMatchObject([{ student: "Asha Rao", result: { verdict: { points: 13 } } }]);
  });

  it.each([
    ["broken.js", "counterexample.json"],
    ["election", "raft-run.json"],
  ])("a recorded run of %s still breaks its property", async (model, file) => {
    const replayed = JSON.parse(await printed(`verify ${model} --replay ${file} --json`, 1));
    expect(replayed).toMatchObject({
      impossible: null,
      violation: { property: JSON.parse(textOf(file)).property },
    });
  });

  it.each([
    ["counter.js", "counter.search"],
    ["register-paxos", "paxos.search"],
  ])("a saved search of %s ends like a fresh one", async (model, file) => {
    const { states } = JSON.parse(await printed(`verify ${model} --json`));
    expect(JSON.parse(await printed(`verify ${model} --resume ${file} --json`))).toMatchObject({
      kind: "held",
      states,
    });
  });

  if (isAtLeast("f1643c5e"))
    it("a saved schedule still fails the stage that it failed", async () => {
      const line = "verify learner/exercises/kv-server/kv-server.ts --replay schedule.json --json";
      expect(JSON.parse(await printed(line, 1)).violation.problem).toContain("acknowledged");
    });

  it("the result of an experiment serves as a baseline", async () => {
    const line =
      "experiment dice.js --seeds 4 --no-cache --jobs 1 --baseline experiment.json --format json --out again.json";
    await printed(line);
    expect(JSON.parse(textOf("again.json")).runs).toEqual(JSON.parse(textOf("experiment.json")).runs);
    expect(JSON.parse(textOf("again.json")).runs).toHaveLength(8);
  });

  it("a history is linearizable with all its calls", async () => {
    const calls = textOf("history.jsonl").trim().split("\n").length - 1;
    expect(await printed("history history.jsonl")).toContain(String(calls));
  });

  it("a workshop room opens with its title, participant and game result", async () => {
    await using workshop = await workshopIn(place, "--data evening-room");
    const instructor = clientOf(workshop.found["address"]!, `Bearer ${workshop.found["key"]}`);
    expect(await instructor("GET room/instructor/view")).toMatchObject({
      room: "One evening",
      participants: [{ name: "Asha" }],
    });
    const { view } = await instructor("GET room/evenings/0/board");
    expect(view).toMatchObject({ phase: "told", answered: 1, result: { run: { chosen: ["drains"] } } });
  });
}
