import { execFileSync } from "node:child_process";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { paxoslab } from "./cli.ts";
import { needs, whyNoHistory } from "../../needs.ts";

/** The last release whose lessons had fact comments. They show that `--facts` still understands them. */
const withFacts = "01e32498";
const releases = ["d8b131c4", "a66399b5", withFacts, "f1643c5e"];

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
    const { code, stderr } = await paxoslab("run", file, "--out", join(folder, "out"), ...flags);
    expect(code, stderr).toBe(0);
  });
}

/** The first lesson of each release is an ordinary test, and all the others are a campaign. */
export const isShort = (name: string): boolean => name.includes("/00-");
