import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { unsupportedLines } from "../../../src/tools/protocol-file/unsupported.ts";

/** The members are on line 3. */
const linesOf = (members: string, before = "") =>
  unsupportedLines(`${before}\nclass Node extends Process<Node> { onPing() {}\n${members}\n}`);

test.each([
  ["issued = 0n;", "", "3: keeps a bigint in a field. Use a number."],
  ["onGo() { this.all[0] = { at: new Date(this.now) }; }", "", "3: keeps a Date in a field."],
  ["seen = new WeakSet<object>();", "", "3: keeps a WeakSet in a field. Use a Set."],
  [
    "onGo() { this.at = Date.now(); }",
    "",
    "3: uses `Date.now`, which depends on more than the node's state. Use `this.now`.",
  ],
  ["onGo() { log(new Date()); }", "", "3: uses `Date`"],
  ["onGo() { setTimeout(() => {}, 1); }", "", "Use `this.setTimer`"],
  ["onGo() { this.id2 = uuid(); }", 'import { randomUUID as uuid } from "node:crypto";', "3: uses `uuid`"],
  ["onGo() { this.wait = jitter(); }", "const jitter = () => Math.random();", "1: uses `Math.random`"],
  ["outbox = new Outbox();", "class Outbox { async flush() {} }", "1: is async"],
  ["onGo() { next++; }", "let next = 0;", "3: changes `next`, which all nodes and all runs share."],
  ["onGo() { seen.add(1); }", "const seen = new Set();", "3: changes `seen`"],
  ["static count = 0; onGo() { Node.count += 1; }", "", "3: changes `Node`"],
  ["onGo() { word.test('a'); }", "const word = /a/g;", "3: uses `word`, which remembers"],
  [
    "acks = new Set(); onGo() { this.send(0, 'ping', { acks: this.acks }); }",
    "",
    "3: puts a Set or a Map into a message",
  ],
])("%s is listed", (members, before, expected) => {
  expect(linesOf(members, before)).toEqual([expect.stringContaining(expected)]);
});

test.each([
  ["onGo(request: Request, event: Event): Response { return this.fetch({ process: 1 }); }", ""],
  ["onGo({ performance }) { const crypto = performance; crypto.now(); }", ""],
  ["onGo() { this.year = new Date(this.now).getUTCFullYear() * Math.PI + Number(BigInt(1)); }", ""],
  [
    "onGo() { A: this.hash = createHash('sha1').digest('hex'); }",
    'import { createHash } from "node:crypto";',
  ],
  ["onGo() { let next = 0; next++; Ballot.add(next); }", "let next = 0; class Ballot { static add() {} }"],
  ["onGo() { 'a'.replace(word, ''); }", "const word = /a/g; const started = Date.now();"],
  ["acks = new Set(); onGo() { this.send(0, 'ping', { acks: [...this.acks] }); }", ""],
])("%s is not", (members, before) => {
  expect(linesOf(members, before)).toEqual([]);
});

test("everything is listed at once, in the order of the file", () => {
  expect(linesOf("async onGo() {\nthis.at = new Date();\n}").map((line) => line.slice(0, 15))).toEqual([
    "3: is async, bu",
    "4: keeps a Date",
    "4: uses `Date`,",
  ]);
});

test.each(["examples/election-class.ts", "example-protocol/store.ts"])(
  "the manual's %s has nothing to list",
  (name) => {
    expect(unsupportedLines(readFileSync(new URL(`../../../docs/${name}`, import.meta.url), "utf8"))).toEqual(
      [],
    );
  },
);
