import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { folderOfSuite } from "../../../support/folders.ts";
import { sourceOf } from "../../../support/source-of.ts";

const folder = folderOfSuite();
const bin = fileURLToPath(new URL("../../../../src/cli/bin.ts", import.meta.url));
let files = 0;

/** Verifies that a class with these members never decides true when it is asked to `go` three times. */
function verified(members: string, before = ""): string {
  const path = join(folder, `model-${++files}.mjs`);
  writeFileSync(
    path,
    `import { Process, protocolOf } from ${JSON.stringify(pathToFileURL(sourceOf("paxoslab/core")).href)};
    ${before}
    class Node extends Process { ${members} }
    const go = { node: 0, request: { kind: "go" } };
    const observe = (seen, _, event) => seen || (event.kind === "decide" && event.decision === true);
    const never = { name: "never true", initial: false, observe, violation: (seen) => (seen ? "it was" : null) };
    export default { protocol: protocolOf(Node, 1), nodes: 1, requests: [go, go, go], properties: [never] };`,
  );
  const { stdout, stderr } = spawnSync(process.execPath, [bin, "verify", path], { encoding: "utf8" });
  return stdout + stderr;
}

const counter = "class Counter { #count = 0; next() { return ++this.#count; } }";

test.each([
  ["a # field", "#count = 0; onGo() { this.decide(++this.#count === LIMIT); }"],
  [
    "a helper with a # field",
    "counter = new Counter(); onGo() { this.decide(this.counter.next() === LIMIT); }",
  ],
  [
    "a helper that a handler makes",
    "onGo() { this.decide((this.counter ??= new Counter()).next() === LIMIT); }",
  ],
])("a class with %s gets the right verdict", (_, members) => {
  expect(verified(members.replace("LIMIT", "3"), counter)).toMatch(/^Violated/);
  expect(verified(members.replace("LIMIT", "4"), counter)).toMatch(/^Held: .* within these bounds\.\n/);
});

test.each([
  ["Temporal.Now.timeZoneId()", "", "(Temporal.Now)"],
  ["randomUUIDv7()", 'import { randomUUIDv7 } from "node:crypto";', "(node:crypto randomUUIDv7)"],
  ["hostname()", 'import { hostname } from "node:os";', "(node:os hostname)"],
  ["cwd()", "const { cwd } = process;", "(node:process cwd)"],
  ["navigator.language", "", "(navigator)"],
  ["performance.timeOrigin", "", "(performance.timeOrigin)"],
  ["new WeakRef({})", "", "(WeakRef)"],
])("a step may not use %s", (expression, before, name) => {
  expect(verified(`onGo() { this.decide(${expression} === 0); }`, before)).toContain(name);
});

test("a step may hash, compare and print", () => {
  const before = 'import { createHash } from "node:crypto"; import { isDeepStrictEqual } from "node:util";';
  const members = `onGo() {
    process.stderr.write("");
    console.log(new Date(0), new Error("shown"));
    this.decide(isDeepStrictEqual(createHash("sha256").update("a").digest("hex"), Math.PI));
  }`;
  expect(verified(members, before)).toMatch(/^Held/m);
});

test("whatever is unsupported is listed with its line, ahead of the error for the first of them", () => {
  expect(verified("count = 0n;\n onGo() { this.decide(Math.random() < 2); }")).toMatch(
    /^A search does not support .*\n.*mjs:3: keeps a bigint .*\n.*mjs:4: uses `Math.random`.*\n\npaxoslab: /,
  );
});
