import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { AnyModel } from "../../../../src/tools/verify/index.ts";
import { sourceOf } from "../../../support/source-of.ts";

export type Edit = readonly [before: string, after: string];

export const edited = (code: string, edits: readonly Edit[]) =>
  edits.reduce((text, [before, after]) => {
    assert(text.includes(before), `The code no longer contains ${before}`);
    return text.replaceAll(before, after);
  }, code);

/** Loads a protocol as release f1643c5e listed it, after some edits. The copies keep the benchmark's models fixed while lessons change. */
export async function listing(name: "paxos" | "multi-paxos" | "raft", edits: readonly Edit[]) {
  const code = edited(readFileSync(new URL(`listings/${name}.txt`, import.meta.url), "utf8"), edits);
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-listing-"));
  const file = join(folder, "listing.mts");
  try {
    writeFileSync(
      file,
      code.replaceAll(/(?<=from ")paxoslab[^"]*/g, (entry) => pathToFileURL(sourceOf(entry)).href),
    );
    return (
      (await import(pathToFileURL(file).href)) as {
        default: { protocol: AnyModel["protocol"]; model?: AnyModel };
      }
    ).default;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
