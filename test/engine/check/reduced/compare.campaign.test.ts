import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { edited, type Edit } from "../../mutants/plain/listings.ts";
import { compareSymmetric } from "./compare-symmetric.ts";
import { compareSeeds } from "./compare.ts";

const maxStates = 400;
const batch = 500;

const firstSeeds = Array.from({ length: 23 }, (_, nth) => nth * batch + 1);

test.each(firstSeeds)(
  "the reduced search agrees with the reference from seed %i on",
  // Most batches take a minute, but a single model with large clouds can take two.
  { timeout: 900_000 },
  (first) => {
    const counts = compareSeeds(first, first + batch - 1, maxStates);
    console.log(JSON.stringify(counts));
    expect(counts["equal states"]).toBeGreaterThan(batch / 2);
    expect(counts["coverage unconfirmed on a message set"] ?? 0).toBeLessThan(batch / 100);
  },
);

const source = resolve(import.meta.dirname, "../../../../src/engine/check/reduced");

/** Loads the comparison with a copy of the reduced search in which one file has been edited. */
async function withError(name: string, edit: Edit, comparison = "compare.ts") {
  const folder = mkdtempSync(join(tmpdir(), "reduced-"));
  for (const file of [
    ...readdirSync(source).map((one) => join(source, one)),
    join(import.meta.dirname, comparison),
  ]) {
    const code = edited(readFileSync(file, "utf8"), basename(file, ".ts") === name ? [edit] : []);
    const moved = code.replaceAll(/(?<=from ")\.[^"]*/g, (path) => {
      const target = resolve(dirname(file), path);
      return dirname(target) === source ? `./${basename(target)}` : pathToFileURL(target).href;
    });
    writeFileSync(join(folder, basename(file)), moved);
  }
  return (await import(pathToFileURL(join(folder, comparison)).href)) as {
    compareSeeds: typeof compareSeeds;
    compareSymmetric: typeof compareSymmetric;
  };
}

test("an unedited copy passes the comparison", async () => {
  expect((await withError("clouds", ["export", "export"])).compareSeeds(1, 50, maxStates)).toEqual(
    compareSeeds(1, 50, maxStates),
  );
});

test.each([
  ["node-graph", "cut.label === later.label", "true"],
  ["node-graph", "cut.host === this.#tables.hosts.crashed(later.host)", "true"],
  ["node-graph", "(isOutside | isAnswer)", "isAnswer"],
  ["node-graph", "(flags & isAnswer) === 0", "true"],
  ["node-graph", " || edge.label !== 0", ""],
  ["node-graph", " && sometimesBits === 0", ""],
  ["clouds", "if (output === 0)", "if (edge.sent.id === 0)"],
  ["clouds", "if (crashes > allowance)", "if (crashes > 0 && crashes >= allowance)"],
  ["clouds", "(this.maxCrashes + 1) + allowance", "(this.maxCrashes + 1)"],
  ["cloud-space", " || steps[at]!.monitor !== monitor", ""],
  ["cloud-space", "steps[at]!.news !== news || ", ""],
  ["cloud-space", "cloud === closure.cloud", "true"],
  ["cloud-space", "=== this.#monitorStates.size", "!== undefined"],
  ["dead-messages", "this.#dead = [];", ""],
  ["dead-messages", "if (!dead.has(next))", "if (vertex === start)"],
  ["dead-messages", " || this.#isObserved(edge.label)", ""],
  ["dead-messages", "if (refuted.size > 0)", "if (false)"],
  ["cloud-search", "isAffected(step.from) || ", ""],
  ["cloud-search", " || refuted.has(step.to)", ""],
  ["cloud-search", " || revealsCrash(step)", ""],
  ["expanded-states", "collect(index.messages, inboxes[node]!.items, bitmaps)", "true"],
  ["expanded-states", "common &= ", "common = "],
  [
    "expanded-states",
    "index.members, member + more",
    "index.members, member - crashesOf(member), state), this.#mark(index.members, member + more",
  ],
  ["combinations", "crashesLeft - crashesOf(member)", "crashesLeft"],
  ["combinations", "this.#append(picked, member)", "this.#append(0, member)"],
  ["runs", "sent.items.includes(message)", "true"],
  ["reduced-search", "new Evidence(model)", 'new Evidence({ ...model, network: { kind: "set" } })'],
  ["reduced-search", "if (!this.#isConfirmed(finding))", "if (false)"],
  ["reduced-search", "yield* this.#confirmCoverage();", ""],
])("the comparison fails if %s.ts has `%s` replaced by `%s`", async (name, ...edit) => {
  const copy = await withError(name, edit);
  expect(() => copy.compareSeeds(1, 3_000, maxStates)).toThrow("The searches differ");
});

test("symmetry is refused or loses no state", () => {
  const counts = compareSymmetric(1, 10_000);
  console.log(JSON.stringify(counts));
  expect(counts.withFewerStates).toBeGreaterThan(1_000);
});

test.each([
  ["images", "check.step(asked[at]!, asked[at + 1]!)", ""],
  ["images", "check.transition(transitions[at]!, transitions[at + 1]!)", ""],
  ["cloud-search", "images.monitor(state.monitor, nth)", "state.monitor"],
  ["cloud-search", "images.inboxes(state.inboxes, nth)", "state.inboxes"],
])("the comparison with symmetry fails if %s.ts has `%s` replaced by `%s`", async (name, ...edit) => {
  const copy = await withError(name, edit, "compare-symmetric.ts");
  expect(() => copy.compareSymmetric(1, 10_000)).toThrow("The searches differ");
});
