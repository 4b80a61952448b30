/** In a local view, the votes that a hidden node has reported for a log belong in its own row. */
import type { LogBox } from "../../protocols/core/index.ts";
import type { Move, Playback } from "../playback/data.ts";

export interface Report {
  /** The kind of message that carried it. */
  readonly word: string;
  readonly log: readonly (LogBox | null)[];
  readonly firstIndex: number;
  /** The slots that the reports of all nodes span, so that their columns line up. */
  readonly slots: readonly number[];
}

/** By lane, the latest report that the learner's node has received in these moves, and since it last crashed. */
export function reportsIn(
  { isFog, letters, you }: Playback,
  moves: readonly Move[],
): ReadonlyMap<number, Report> {
  const remembered = isFog ? moves.slice(moves.findLastIndex(({ kind }) => kind === "crash") + 1) : [];
  const reports = remembered.flatMap(({ hears }) => {
    const face = hears && letters[hears.letter]!.face;
    if (!face || hears.from === null || hears.from === you) return [];
    return face.glyphs.flatMap((glyph) =>
      typeof glyph !== "string" && "log" in glyph && glyph.isZeroBased
        ? { ...glyph, lane: hears.from!, word: face.word }
        : [],
    );
  });
  const spanned = reports.flatMap(({ log, firstIndex }) => log.map((_, offset) => firstIndex + offset));
  const slots = [...new Set(spanned)].sort((a, b) => a - b);
  return new Map(reports.map((report) => [report.lane, { ...report, slots }]));
}
