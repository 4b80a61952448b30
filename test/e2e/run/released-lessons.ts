import { execFileSync } from "node:child_process";
import { mkdtemp, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it } from "vitest";
import { paxoslab } from "./cli.ts";
import { needs, whyNoHistory } from "../../needs.ts";

const releases = ["d8b131c4", "a66399b5"];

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
  it.each(lessons)("%s of %s", needs(whyNot), async (path, release) => {
    const folder = await mkdtemp(join(tmpdir(), "released-"));
    const file = join(folder, "lesson.ipynb");
    await writeFile(file, execFileSync("git", ["show", `${release}:${path}`], { maxBuffer: 2 ** 26 }));
    const { code, stderr } = await paxoslab("run", file, "--out", join(folder, "out"));
    expect(code, stderr).toBe(0);
  });
}

/** They take a few seconds. */
export const isShort = (name: string): boolean => /\/(?:00|02|11|12b)-/.test(name);
