import { expect, test } from "vitest";
import { allStyles, chamberFigure, spaceTime, voteSheet } from "../../src/figures/index.ts";
import { scatteredVotes } from "../support/fixtures/scenarios/paxos/scripted-runs.ts";

const { trace } = scatteredVotes();

// The lab removes a drawing's style element and attributes, so whatever depends on them turns into black boxes or small text.
test.each([
  ["diagram", spaceTime(trace)],
  ["vote sheet", voteSheet(trace)],
  ["chamber", chamberFigure([{ name: "Bandra", value: "drains" }], { title: "One vote" })],
])("a %s needs no style beyond allStyles", (_, { svg }) => {
  const rules = svg.match(/\.paxoslab-st [^{}]+\{[^{}]*\}/g)!;
  expect(rules.filter((rule) => !allStyles.includes(rule))).toEqual([]);
  expect(svg).not.toContain('style="font');
});
