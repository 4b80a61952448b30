/** What the cards and the rounds say about their runs. */
import { expect, test } from "vitest";
import { captionOf, runOf } from "../../../src/tools/board/index.ts";
import type { Attack, Verdict } from "../../../src/course/repair/index.ts";
import {
  beatsBefore,
  briefingOn,
  defeatOf,
  momentIn,
  solutionOf,
  testOf,
  type Beat,
} from "../../../src/course/repair/play/index.ts";
import type { Model, ProtocolTypes } from "../../../src/protocols/core/index.ts";
import recordedJson from "../../../src/lab/client/repair/recorded.json" with { type: "json" };
import { correctTables, games, tableFor } from "./support.ts";

/** recorded.slow.test.ts compares these with the checker. */
const recorded = recordedJson as unknown as Record<
  number,
  { cards: { table: string; verdict: Verdict }[] }[]
>;

const story = (model: Model<ProtocolTypes>, taps: Attack["taps"], turn: Attack["turn"] = null) =>
  taps.map((tap, index) => {
    const caption = captionOf(runOf(model, taps.slice(0, index + 1).flat()), tap.length);
    return `  ${caption}${turn?.after === index + 1 ? `\n    ★ ${turn.text}` : ""}`;
  });

/** A beat by a shortest way, with each new thing that the screen says. */
function played(beat: Beat): string[] {
  const taps = solutionOf(beat);
  const said = [...Array.from({ length: taps.length + 1 }).keys()].flatMap((count) => {
    const position = runOf(beat.model, taps.slice(0, count).flat());
    const { headline, says } = momentIn(beat, position);
    const caption = count === 0 ? [] : [`  ${captionOf(position, taps[count - 1]!.length)}`];
    return [...caption, `${headline.join(" ")} “${says}”`];
  });
  return said.filter((line, index) => line.startsWith(" ") || said.indexOf(line) === index);
}

// Each sentence of the script stands beside the run that it describes, so that a change to either is read against the other.
test("every beat and card has the run that its words describe", async () => {
  const lines: string[] = [];
  for (const [key, repairs] of Object.entries(games))
    for (const [index, repair] of repairs.entries()) {
      const [level, earlier] = [Number(key), correctTables(repairs.slice(0, index))];
      if (level === 0) {
        const beats = beatsBefore(earlier);
        const { says } = briefingOn(earlier);
        lines.push(
          `\n# Round ${index + 1}`,
          ...beats.flatMap((beat) => ["", ...played(beat)]),
          `\n“${says}”`,
        );
      }
      const runs = new Set<string>();
      for (const { words, line, reply } of repair.cards) {
        const tables = [...earlier, tableFor(repair, line)];
        const { verdict } = recorded[level]![index]!.cards.find(({ table }) => table === tables.at(-1))!;
        const run =
          verdict.kind === "holds"
            ? []
            : story(repair.modelOf(tables, verdict.setting as never), verdict.taps, verdict.turn);
        const beat = () => (verdict.kind === "holds" ? testOf(tables) : defeatOf(verdict, tables, reply));
        lines.push(
          `\n## ${repair.question} ${words} (${verdict.kind})`,
          ...(level === 0 ? played(beat()) : [...run, reply]),
        );
        runs.add(run.join());
        expect(verdict.kind === "holds", line).toBe(tables.at(-1) === correctTables([repair])[0]);
      }
      expect(runs.size, "Each card has a run of its own.").toBe(repair.cards.length);
    }
  await expect(`${lines.join("\n").trim()}\n`).toMatchFileSnapshot("script.txt");
});
