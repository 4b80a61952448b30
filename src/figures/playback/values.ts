import type { Glyph } from "../../protocols/core/index.ts";

/** The values that a glyph shows. */
export function valuesIn(glyph: Glyph): readonly string[] {
  if (typeof glyph === "string" || "badge" in glyph) return [];
  if ("token" in glyph) return glyph.token === null ? [] : [glyph.token];
  return ("log" in glyph ? glyph.log : glyph.tally).flatMap((part) => part?.value ?? []);
}
