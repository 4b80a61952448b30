import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { root } from "../../dev/places.ts";
import { formatSeconds, median } from "../measure.ts";
import { buildRelease } from "../release.ts";
import { allOrFirst, sized } from "../size.ts";
import { harnesses } from "./lessons.ts";

/** Release 0.5.0, the first with classes. */
const release = "4cf650b47";

/** That release has no listing in this lesson. */
const log = "05-multi-paxos";

/** The time to a verdict for a class beside the same protocol as a `step`, and of the lessons' checks beside an earlier release. */
export function classes(): void {
  for (const name of allOrFirst(["paxos", "abd"]))
    compare(name, { class: [name, "class"], step: [name, "step"] }, name === "abd" ? 3 : 5);
  compare("checks", { "lesson 05": [log, root], "lesson 09": ["09-byzantine", root] }, 5);
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-classes-"));
  try {
    const earlier = buildRelease(join(folder, "release"), release);
    for (const lesson of allOrFirst(Object.keys(harnesses).filter((name) => name !== log)))
      compare(lesson, { now: [lesson, root], "0.5.0": [lesson, earlier] }, 5);
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Alternates between two variants, and each given by the arguments of one.ts, and prints the median of each and their ratio. */
function compare(name: string, variants: Readonly<Record<string, readonly string[]>>, rounds: number): void {
  const runs = Array.from({ length: sized(rounds, 1) }, () =>
    Object.values(variants).map((variant) => {
      const args = [join(import.meta.dirname, "one.ts"), ...variant];
      return JSON.parse(execFileSync(process.execPath, args, { encoding: "utf8" })) as {
        verdict: string;
        seconds: number;
      };
    }),
  );
  const times = Object.keys(variants).map((label, at) => {
    const seconds = median(runs.map((run) => run[at]!.seconds));
    console.log(`${name}, ${label}: ${runs[0]![at]!.verdict}, ${formatSeconds(seconds)}`);
    return seconds;
  });
  console.log(`${name}: ${(times[0]! / times[1]!).toFixed(2)} times as long`);
}
