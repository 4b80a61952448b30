import { expect, it } from "vitest";
import { packageRoot } from "../../../src/judge/study/package-root.ts";
import { breaksBetween } from "./compare.ts";
import { declarationsOf, recordedDeclarations, type Declarations } from "./declarations.ts";
import { amended, exceptions } from "./exceptions.ts";

const releases = Object.keys(exceptions);
const today = declarationsOf(packageRoot);
const released = (release: string): Declarations =>
  amended(recordedDeclarations(release), exceptions[release]!);

it.each(releases)("programs written against the types of %s still compile", (release) => {
  expect(breaksBetween(released(release), today)).toEqual([]);
});

it("breaksBetween finds a newly required field and a new union member", () => {
  const broken = amended(today, [
    { from: "needsOthers?: boolean", to: "needsOthers: boolean" },
    { from: '| "not in this order"', to: '| "not in this order" | "never"' },
  ]);
  const before = released("a66399b5");
  const entryPoints = Object.entries(before.entryPoints).filter(([name]) =>
    /^paxoslab\/(properties|verify)$/.test(name),
  );
  const breaks = breaksBetween({ ...before, entryPoints: Object.fromEntries(entryPoints) }, broken);
  expect(breaks).toContainEqual({
    entryPoint: "paxoslab/properties",
    name: "Counterexample",
    why: expect.stringContaining("needsOthers"),
  });
  expect(breaks).toContainEqual({
    entryPoint: "paxoslab/verify",
    name: "Timing",
    why: expect.stringContaining('"never"'),
  });
});
