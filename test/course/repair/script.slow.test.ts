/** What the cards and the rounds say about their runs. */
import { expect, test } from "vitest";
import { captionOf, runOf } from "../../../src/tools/board/index.ts";
import { defenceWith, rounds, type Attack, type Verdict } from "../../../src/course/repair/index.ts";
import type { Model, ProtocolTypes } from "../../../src/protocols/core/index.ts";
import recordedJson from "../../../src/lab/client/repair/recorded.json" with { type: "json" };
import { correctTables, games, tableFor } from "./support.ts";

/** recorded.slow.test.ts compares these with the checker. */
const recorded = recordedJson as unknown as Record<
  number,
  { attack?: Attack; cards: { table: string; verdict: Verdict }[] }[]
>;

const story = (model: Model<ProtocolTypes>, taps: Attack["taps"], turn: Attack["turn"] = null) =>
  taps.map((tap, index) => {
    const caption = captionOf(runOf(model, taps.slice(0, index + 1).flat()), tap.length);
    return `  ${caption}${turn?.after === index + 1 ? `\n    ★ ${turn.text}` : ""}`;
  });

// Each sentence of the script stands below the run that it describes, so that a change to either is read against the other.
test("every attack, card and defence has the run that its words describe", async () => {
  const lines: string[] = [];
  for (const [key, repairs] of Object.entries(games))
    for (const [index, repair] of repairs.entries()) {
      const [level, earlier] = [Number(key), correctTables(repairs.slice(0, index))];
      const round = level === 0 ? rounds[index]! : undefined;
      if (round) {
        const attack = recorded[level]![index]!.attack!;
        lines.push(
          `\n# ${round.attack.goal}`,
          ...story(round.modelOf(earlier, attack.setting as never), attack.taps),
          round.attack.outcome,
        );
      }
      const runs = new Set<string>();
      for (const { words, line, reply } of repair.cards) {
        const tables = [...earlier, tableFor(repair, line)];
        const { verdict } = recorded[level]![index]!.cards.find(({ table }) => table === tables.at(-1))!;
        const shown =
          verdict.kind === "holds"
            ? round
              ? story(defenceWith(tables).model, defenceWith(tables).taps)
              : []
            : story(repair.modelOf(tables, verdict.setting as never), verdict.taps, verdict.turn);
        lines.push(`\n## ${repair.question} ${words} (${verdict.kind})`, ...shown, reply);
        runs.add(shown.join());
        expect(verdict.kind === "holds", line).toBe(tables.at(-1) === correctTables([repair])[0]);
      }
      expect(runs.size, "Each card has a run of its own.").toBe(repair.cards.length);
    }
  await expect(`${lines.join("\n").trim()}\n`).toMatchFileSnapshot("script.txt");
});

test("no defence ends with both plans signed, and each ends with one", () => {
  for (const count of [1, 2, 3, 4, 5]) {
    const { model, taps } = defenceWith(correctTables(rounds.slice(0, count)));
    const { broken, steps } = runOf(model, taps.flat());
    const hasSigned = steps.some(({ outcome }) => outcome.seen.some(({ event }) => event.kind === "decide"));
    expect({ broken, hasSigned }, `round ${count}`).toEqual({ broken: null, hasSigned: true });
  }
});
