import { expect, it } from "vitest";
import { prepareSubmission } from "../../../src/judge/submission/read.ts";

const analysed = (body: string) =>
  prepareSubmission(`export function f(items) { const seen = []; ${body} }`, {
    file: "f.ts",
    exports: ["f"],
    provides: {},
  });

it.each([
  ["a callback", "items.forEach((item) => seen.push(item)); return seen;"],
  ["a helper", "const add = (item) => seen.push(item); add(1); items.forEach(add); return seen;"],
  [
    "a recursive function",
    "function visit(n) { seen.push(n); if (n > 0) visit(n - 1); } visit(3); return seen;",
  ],
])("a local variable that %s changes holds no hidden state", (_, body) => {
  expect(analysed(body)).toMatchObject({ outside: [] });
});

it.each([
  ["a returned method", "return { add(item) { seen.push(item); } };"],
  ["a returned helper", "const add = (item) => seen.push(item); return { add };"],
  [
    "the helper of a returned method",
    "const add = (item) => seen.push(item); return { onItem: (item) => add(item) };",
  ],
])("a local variable that %s changes may hold hidden state", (_, body) => {
  expect(analysed(body)).toMatchObject({ outside: ["seen"] });
});
