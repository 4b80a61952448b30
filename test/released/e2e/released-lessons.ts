import { execFileSync } from "node:child_process";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { paxoslab } from "../../support/cli.ts";
import { needs, whyNoHistory } from "../../support/needs.ts";

/** The last release whose lessons had fact comments. They show that `--facts` still understands them. */
const withFacts = "01e32498";
const releases = ["d8b131c4", "a66399b5", withFacts, "f1643c5e", "28cd3314", "509acf58", "4cf650b4"];

/** The cells of that release whose facts no longer hold. All but the last quote text for people that f1643c5e reworded. */
const outdatedFacts: Readonly<Record<string, readonly string[]>> = {
  "notebooks/01-bmc-meeting.ipynb": ["rule-continue", "turn-late-before"],
  "notebooks/02b-why-it-is-right.ipynb": ["ballot-rows-after"],
  "notebooks/10c-operating-a-cluster.ipynb": ["alarms-question"],
  "notebooks/11b-ledgers-and-chains.ipynb": ["clock"],
  "notebooks/13-capstone.ipynb": ["design"],
  // It quotes a number of states, and `verify` now needs fewer.
  "notebooks/03b-model-checker.ipynb": ["ask-model"],
};

const whyNot = whyNoHistory(...releases);

const namesIn = (release: string): readonly string[] =>
  execFileSync("git", ["ls-tree", "--name-only", release, "notebooks/"], { encoding: "utf8" })
    .split("\n")
    .filter((path) => path.endsWith(".ipynb"));

/** Each cell of the lessons that a release had still runs. */
export function releasedLessonsRun(isChosen: (name: string) => boolean): void {
  const lessons =
    whyNot === undefined
      ? releases.flatMap((release) =>
          namesIn(release)
            .filter(isChosen)
            .map((path) => [path, release] as const),
        )
      : [["lessons", "earlier releases"] as const];
  it.each(lessons)("%s from release %s still runs", needs(whyNot), async (path, release) => {
    const folder = await mkdtemp(join(tmpdir(), "released-"));
    const file = join(folder, "lesson.ipynb");
    await writeFile(file, execFileSync("git", ["show", `${release}:${path}`], { maxBuffer: 2 ** 26 }));
    const flags = release === withFacts ? ["--facts"] : [];
    const { code, stdout, stderr } = await paxoslab("run", file, "--out", join(folder, "out"), ...flags);
    expect(stdout, stderr).toMatch(/cells? ran in /);
    const outdated = release === withFacts ? (outdatedFacts[path] ?? []) : [];
    expect(stderr.match(/(?<=, cell ")[^"]+(?=": The words )/g) ?? [], stderr).toEqual(outdated);
    expect(code, stderr).toBe(outdated.length === 0 ? 0 : 1);
  });
}

/** The first lesson of each release is an ordinary test, and all the others are a campaign. */
export const isShort = (name: string): boolean => name.includes("/00-");
