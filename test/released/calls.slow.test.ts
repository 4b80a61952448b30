import { readFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, describe, expect, it } from "vitest";
import { globIn } from "../support/glob.ts";
import { sourceOf } from "../support/source-of.ts";
import { parse, results } from "./calls.ts";

/**
 * Calls that programs written for a release may make give what they gave, or say why not. Each function
 * of a release that takes one argument is called by `map`, which passes an index and the array after it.
 */
const sections = globIn(import.meta.dirname, "calls/*.txt").flatMap((file) =>
  parse(readFileSync(file, "utf8")),
);

/** Derived from the types of the releases. */
const takingOne = JSON.parse(
  readFileSync(join(import.meta.dirname, "one-argument.json"), "utf8"),
) as Readonly<Record<string, readonly string[]>>;

type Function = (...values: readonly unknown[]) => unknown;
const modules = new Map<string, Record<string, unknown>>();
const mapped = new Set<unknown>();

const byMap =
  (called: Function): Function =>
  (...values) => {
    const isByMap = values.length === 3 && Array.isArray(values[2]);
    if (isByMap || values.length < 2) mapped.add(called);
    return values.length < 2 ? [values[0]].map(called)[0] : called(...values);
  };

beforeAll(async () => {
  for (const [name, functions] of Object.entries(takingOne)) {
    const module = (await import(sourceOf(name))) as Record<string, Function>;
    const wrapped = functions.map((one) => [one, byMap(module[one]!)]);
    modules.set(name, { ...module, ...Object.fromEntries(wrapped) });
  }
});

describe.each(sections)("recorded calls of $entryPoint", (section) => {
  it("return the recorded results", async () => {
    const given = await results(section, modules);
    const shown = section.calls.map(({ expression }, nth) => `${expression}\n  ${given[nth]}`);
    expect(shown).toEqual(section.calls.map(({ expression, result }) => `${expression}\n  ${result}`));
  });

  it("have an explanation wherever a release returned a different result", () => {
    const silent = section.calls.filter(
      ({ before, because }) => Object.keys(before).length > 0 && because === "",
    );
    expect(silent.map(({ expression }) => expression)).toEqual([]);
  });
});

it("every released one-argument function has a recorded call as a map callback", async () => {
  const missing: string[] = [];
  for (const [name, functions] of Object.entries(takingOne)) {
    const module = (await import(sourceOf(name))) as Record<string, unknown>;
    missing.push(...functions.filter((one) => !mapped.has(module[one])).map((one) => `${name} ${one}`));
  }
  expect(missing).toEqual([]);
});
