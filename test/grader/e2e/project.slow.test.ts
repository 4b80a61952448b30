import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, expect, it } from "vitest";
import { verdictText } from "../../../src/judge/core/index.ts";
import { handInFile } from "../../../src/grader/intake/hand-in.ts";
import { parseReport, pointsOf } from "../../../src/grader/index.ts";
import { checkFile, solutionText, stubText } from "../../../src/judge/study/index.ts";
import { kvServerText } from "../../tools/projects/kv-server-edits.ts";
import { plantedBugs } from "../../tools/projects/planted/index.ts";
import { folderOfSuite } from "../../support/folders.ts";
import { needs } from "../../support/needs.ts";
import { whyNoBubblewrap } from "../bubblewrap.ts";
import { paxoslab } from "../../support/cli.ts";

const root = folderOfSuite();

function write(files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
}

async function grade(folder: string, ...flags: readonly string[]) {
  const out = join(root, `${folder}.json`);
  const { stderr } = await paxoslab("grade", join(root, folder), "--format", "json", "--out", out, ...flags);
  return { stderr, report: parseReport(readFileSync(out, "utf8"), out) };
}

const bug = (name: string): string =>
  plantedBugs.find((one) => one.project === "kv-server" && one.name === name)!.text;

describe("paxoslab grade", needs(whyNoBubblewrap()), () => {
  it(
    "gives a project's points by scenario, with the feedback of the student's own check",
    { timeout: 300_000 },
    async () => {
      const handedIn = handInFile({ slug: "kv-server", text: kvServerText, student: "Asha Rao" }, null);
      write({
        [`project/${handedIn.name}`]: handedIn.text,
        "project/Bela Sen - kv-server.ts": bug("persists the data and the sessions separately"),
      });
      const { exercises, grades } = (await grade("project")).report;
      expect(exercises).toEqual(["kv-server"]);
      expect(grades.map((one) => [one.student, pointsOf(one), one.of])).toEqual([
        ["Asha Rao", 10, 10],
        ["Bela Sen", 7.05, 10],
      ]);
      const [{ result }, checked] = [
        grades[1]!,
        await checkFile("kv-server", join(root, "project/Bela Sen - kv-server.ts")),
      ];
      if (result.kind !== "judged" || checked.kind !== "judged") throw new Error("There is no verdict.");
      expect(verdictText(result.verdict)).toBe(verdictText(checked.verdict));
    },
  );

  it("adds a project to other homework only if the course assigns it", { timeout: 300_000 }, async () => {
    write({
      "homework/Asha/ballots.ts": await solutionText("ballots"),
      "homework/Asha/kv-server.ts": bug("executes a retry again"),
      "homework/Asha/paxos-server.ts": await stubText("paxos-server"),
      "course.yaml": "points: { kv-server: 50 }",
    });
    const plain = await grade("homework");
    expect(plain.report.exercises).toEqual(["ballots"]);
    expect(plain.stderr.match(/\S+(?= was submitted but not graded)/g)).toEqual(["kv-server"]);

    const { report } = await grade("homework", "--course", join(root, "course.yaml"));
    expect(report.exercises).toEqual(["ballots", "kv-server"]);
    expect(report.grades[1]?.marks).toMatchObject({ points: 24, of: 50 });
  });
});
