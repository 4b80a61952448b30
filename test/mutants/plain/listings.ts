import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { AnyModel } from "../../../src/course/verify/index.ts";
import { sourceOf } from "../../source-of.ts";

export type Edit = readonly [before: string, after: string];

export const edited = (code: string, edits: readonly Edit[]) =>
  edits.reduce((text, [before, after]) => {
    assert(text.includes(before), `The code no longer contains ${before}`);
    return text.replaceAll(before, after);
  }, code);

function cell(lesson: string, id: string, until?: string) {
  const notebook = readFileSync(new URL(`../../../notebooks/${lesson}.ipynb`, import.meta.url), "utf8");
  const { cells } = JSON.parse(notebook) as { cells: { id: string; source: string[] }[] };
  const code = cells.find((one) => one.id === id)!.source.join("");
  return until === undefined ? code : edited(code, [[until, "\0"]]).split("\0")[0]!;
}

const listings = {
  paxos: () => [cell("02-single-decree", "paxos-code"), "export default { protocol: paxos };"],
  multiPaxos: () => [
    'import { milliseconds } from "paxoslab/core";',
    cell("05-multi-paxos", "minimal-multi-paxos"),
    "export default { protocol: minimalMultiPaxos };",
  ],
  raft: () => [
    ...["raft-state", "raft-replication", "raft-election"].map((id) => cell("10-relatives", id)),
    cell("10-relatives", "raft-step", "// The client tries"),
    'const serverNames = ["Bandra", "Kurla", "Andheri"];',
    cell("10-relatives", "raft-check", "const checked"),
    "export default { protocol: smallRaft, model: twoTerms(smallRaft) };",
  ],
};

/** Loads a protocol as a lesson lists it, after the edits that a reader might make. */
export async function listing(name: keyof typeof listings, edits: readonly Edit[]) {
  const code = edited(listings[name]().join("\n"), edits);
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
