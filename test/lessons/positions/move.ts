/**
 * Moves choices so that nobody learns where right answers stand: `npm run positions`. All lessons are
 * counted together, and their translations follow. It changes nothing where places are even already.
 */
import { existsSync } from "node:fs";
import { readFile, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { readNotebook, writeNotebook } from "../../../src/kernel/ipynb/index.ts";
import { digestForTranslation } from "../../../src/kernel/ipynb/lesson.ts";
import { otherLanguages } from "../../../src/kernel/ipynb/types.ts";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { globIn } from "../../support/glob.ts";
import { countsOf, balancePositions, answerPositions, withChoiceMoved } from "./positions.ts";

const files = globIn(packageRoot, "notebooks/*.ipynb");
const lessons = await Promise.all(
  files.map(async (file) => ({ file, lesson: basename(file, ".ipynb"), notebook: await readNotebook(file) })),
);
const before = lessons.flatMap(({ lesson, notebook }) => answerPositions(lesson, notebook));
const after = balancePositions(before);
const moves = before.flatMap((place, nth) => {
  const to = after[nth]!.right;
  return to === place.right ? [] : [{ ...place, to }];
});

for (const { file, lesson, notebook } of lessons) {
  const own = new Map(moves.filter((move) => move.lesson === lesson).map((move) => [move.cell, move]));
  if (own.size === 0) continue;
  const digests = new Map<string, string>();
  const cells = notebook.cells.map((cell) => {
    const move = own.get(cell.id ?? "");
    if (move === undefined) return cell;
    const source = withChoiceMoved(cell.source, move.right, move.to);
    digests.set(`${cell.id} ${digestForTranslation(cell.source)}`, digestForTranslation(source));
    const ours = cell.metadata["paxoslab"] as { readonly question: object };
    const paxoslab = { ...ours, question: { ...ours.question, right: move.to } };
    const spoken = /\b(?:first|second|third|last) (?:answer|choice)\b/i.exec(source)?.[0];
    if (spoken !== undefined)
      console.log(`${lesson}, ${cell.id}: does “${spoken}” still name the right one?`);
    return { ...cell, source, metadata: { ...cell.metadata, paxoslab } };
  });
  await writeNotebook(file, { ...notebook, cells });
  for (const language of otherLanguages) {
    const translation = join(dirname(file), language, `${lesson}.md`);
    if (!existsSync(translation)) continue;
    const text = (await readFile(translation, "utf8")).replaceAll(
      /^<!-- ((\S+) [0-9a-f]{8}) -->$([^]*?)(?=^<!-- \S+ [0-9a-f]{8} -->$|(?![^]))/gm,
      (part, key: string, id: string, said: string) => {
        const [digest, move] = [digests.get(key), own.get(id)];
        if (digest === undefined || move === undefined) return part;
        return `<!-- ${id} ${digest} -->${withChoiceMoved(said, move.right, move.to)}`;
      },
    );
    await writeFile(translation, text);
  }
}

console.log(`${moves.length} of ${before.length} questions have a choice at another place.`);
for (const choices of [2, 3, 4, 5]) {
  const ordered = countsOf(
    after.filter(({ isFixed }) => isFixed),
    choices,
  );
  const [were, are] = [countsOf(before, choices), countsOf(after, choices)].map((counts) =>
    counts.join(", "),
  );
  // Only other numbers in the question would change these.
  console.log(`${choices} choices: ${were} → ${are}; in an order of their own: ${ordered.join(", ")}`);
}
