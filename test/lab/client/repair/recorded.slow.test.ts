import { expect, test } from "vitest";
import { answerTo } from "../../../../src/course/repair/index.ts";
import { correctTables, games, tableFor } from "../../../course/repair/support.ts";

// To rewrite the file: npm test -- repair/recorded --update
test("the recorded verdicts are those that the checker gives", async () => {
  const recorded: string[] = [];
  for (const [key, repairs] of Object.entries(games)) {
    const level = Number(key);
    const lines: string[] = [];
    for (const [index, repair] of repairs.entries()) {
      const earlier = correctTables(repairs.slice(0, index));
      const cards = [];
      for (const table of repair.cards.map(({ line }) => tableFor(repair, line)))
        cards.push({ table, verdict: answerTo({ level, tables: [...earlier, table] }) });
      lines.push(JSON.stringify({ cards }));
    }
    recorded.push(`"${level}": [\n${lines.join(",\n")}\n]`);
  }
  await expect(`{\n${recorded.join(",\n")}\n}\n`).toMatchFileSnapshot(
    "../../../../src/lab/client/repair/recorded.json",
  );
});
