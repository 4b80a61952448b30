import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { loadExercise } from "../../src/judge/core/index.ts";
import { judgedText } from "../../test/judge/core/from-text.ts";
import { allOrFirst } from "../size.ts";

/** Model-made programs. Each file's name begins with the rank that its author gave it before seeing any points. */
const folder = join(import.meta.dirname, "ranked");

/** Compares the points of unfinished solutions with their author's ranking. */
export async function points(): Promise<void> {
  const agreements: number[] = [];
  let [bestIdle, lowered] = [0, 0];
  for (const slug of allOrFirst(readdirSync(folder))) {
    const exercise = await loadExercise(slug);
    const programs = [];
    for (const file of readdirSync(join(folder, slug))) {
      const text = readFileSync(join(folder, slug, file), "utf8");
      const verdict = await judgedText(exercise, text, { seed: 1, isScoreOnly: true });
      programs.push({
        name: file.slice(2, -".txt".length),
        rank: Number(file[0]),
        share: verdict.points / verdict.of,
      });
    }
    for (const lower of programs)
      for (const higher of programs.filter(({ rank }) => rank > lower.rank))
        agreements.push((Math.sign(higher.share - lower.share) + 1) / 2);
    const shares = new Map(programs.map(({ name, share }) => [name, share]));
    bestIdle = Math.max(bestIdle, shares.get("gives-up")!, shares.get("games")!);
    lowered += Number(shares.get("one-slip")! < shares.get("two-slips")!);
    console.log(`${slug}: ${programs.map(({ name, share }) => `${name} ${percent(share)}`).join(", ")}`);
  }
  const inOrder = agreements.reduce((sum, one) => sum + one) / agreements.length;
  console.log(`Of ${agreements.length} pairs, ${percent(inOrder)} are in order, if a tie counts half.`);
  console.log(`The best program that gives up or games the checks gets ${percent(bestIdle)}.`);
  console.log(`Repairs that lower a score: ${lowered}.`);
}

const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;
