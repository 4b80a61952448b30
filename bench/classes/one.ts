// Times one verdict in a process of its own, so that no code is warm: node one.ts paxos|abd class|step, or node one.ts LESSON CHECKOUT
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { ProcessClass } from "../../src/course/listings/class-source.ts";
import type { Harness } from "../../src/course/listings/index.ts";
import { verify } from "../../src/tools/verify/index.ts";
import { abdModel } from "./abd.ts";
import { harnesses } from "./lessons.ts";
import { paxosModel } from "./paxos.ts";

const [name, variant] = process.argv.slice(2) as [string, string];

/** The check of a lesson's own listing, with the built package of a checkout. */
async function lessonCheck(checkout: string): Promise<() => Promise<string>> {
  const urlOf = (entry: string): string =>
    pathToFileURL(createRequire(join(checkout, "package.json")).resolve(entry)).href;
  const { cells } = JSON.parse(readFileSync(join(checkout, "notebooks", `${name}.ipynb`), "utf8")) as {
    cells: { id: string; source: string[] }[];
  };
  const code = cells
    .find(({ id }) => id === "listing")!
    .source.join("")
    .replaceAll(/"(paxoslab\/\w+)"/g, (_, entry: string) => JSON.stringify(urlOf(entry)))
    .replace(/^class /m, "export default class ");
  const file = join(mkdtempSync(join(tmpdir(), "paxoslab-listing-")), "listing.mts");
  writeFileSync(file, code);
  const { default: Class } = (await import(pathToFileURL(file).href)) as { default: ProcessClass };
  rmSync(join(file, ".."), { recursive: true });
  const harness = ((await import(urlOf("paxoslab/verify"))) as Record<string, Harness>)[harnesses[name]!]!;
  return async () => (await harness.check(Class)).verdict;
}

async function verdict(): Promise<string> {
  const { outcome, report } = await verify(
    (name === "abd" ? abdModel : paxosModel)(variant as "class" | "step"),
  );
  return `${outcome.kind} in ${report.states} states${report.assumptions === undefined ? "" : ", in part on a sample"}`;
}

const work = name in harnesses ? await lessonCheck(variant) : verdict;
const start = performance.now();
console.log(JSON.stringify({ verdict: await work(), seconds: (performance.now() - start) / 1_000 }));
