import { readFileSync } from "node:fs";
import { parseSync } from "oxc-parser";
import { expect, it } from "vitest";
import { solutionFile } from "../core/bank.ts";
import { mutantsOf } from "./mutants.ts";

const ids = (source: string): readonly string[] => mutantsOf(source).map(({ id }) => id);

it("mutantsOf changes operators, conditions, constants and method calls, one at a time", () => {
  expect(ids("const isQuorum = (votes: number[]) => votes.filter(Boolean).length > 1;")).toEqual([
    "isQuorum: votes.filter(Boolean).length > 1 → true",
    "isQuorum: votes.filter(Boolean).length > 1 → false",
    "isQuorum: votes.filter(Boolean).length > 1 → votes.filter(Boolean).length >= 1",
    "isQuorum: votes.filter(Boolean).length > 1 → votes.filter(Boolean).length <= 1",
    "isQuorum: votes.filter(Boolean) → votes",
    "isQuorum: 1 → 2",
    "isQuorum: 1 → (0)",
  ]);
});

it("mutantsOf leaves imports and types alone", () => {
  expect(ids('import { a } from "b";\ntype Kind = "nack" | 1;')).toEqual([]);
});

it("mutantsOf returns mutants that parse and have distinct ids", () => {
  const mutants = mutantsOf(readFileSync(solutionFile("acceptor"), "utf8"));
  expect(mutants.length).toBeGreaterThan(30);
  expect(new Set(mutants.map(({ id }) => id)).size).toBe(mutants.length);
  expect(mutants.filter(({ text }) => parseSync("mutant.ts", text).errors.length > 0)).toEqual([]);
});
