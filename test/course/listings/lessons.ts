import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ProcessClass } from "../../../src/course/listings/class-source.ts";
import {
  durablePaxosHarness,
  fastPaxosHarness,
  ledgerHarness,
  multiPaxosHarness,
  paxosHarness,
  pbftHarness,
} from "../../../src/course/listings/index.ts";
import { cellsOf, edited, type Edit } from "../../lessons/mutants/listing.ts";
import { sourceOf } from "../../support/source-of.ts";

export const lessons = [
  { lesson: "02-single-decree", harness: paxosHarness },
  { lesson: "03-failures", harness: durablePaxosHarness },
  { lesson: "05-multi-paxos", harness: multiPaxosHarness },
  { lesson: "05b-multi-paxos-in-code", harness: ledgerHarness },
  { lesson: "08-fast-paxos", harness: fastPaxosHarness },
  { lesson: "09-byzantine", harness: pbftHarness },
];

export const listingIn = (lesson: string) => cellsOf(lesson).find(({ id }) => id === "listing")!.text;

/** The class that a lesson lists, after an edit. */
export async function classIn(lesson: string, edit: Edit = []): Promise<ProcessClass> {
  const code = edited(listingIn(lesson), edit)
    .replaceAll(/"(paxoslab\/\w+)"/g, (_, name) => JSON.stringify(pathToFileURL(sourceOf(name)).href))
    .replace(/^class /m, "export default class ");
  const folder = mkdtempSync(join(tmpdir(), "paxoslab-listing-"));
  try {
    const file = join(folder, "listing.mts");
    writeFileSync(file, code);
    // Vitest would compile an `import()`, and rename what the class imports.
    return process.getBuiltinModule("node:module").createRequire(file)(file).default;
  } finally {
    rmSync(folder, { recursive: true });
  }
}
