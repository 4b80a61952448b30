import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { Effect, Input, ProtocolTypes } from "../../src/protocols/core/index.ts";
import { typeErrorsIn } from "../../src/tools/protocol-file/type-errors.ts";
import { applyDiffs, blocksIn, newProject, runVitest, textOf } from "./guide.ts";
import { commandsIn, expectOutput } from "./transcript.ts";

const page = "docs/guides/own-protocol.md";
const blocks = blocksIn(page, "ts");
const election = blocks.slice(0, -2).join("\n");

it("the code of the guide adds up to the finished file", () => {
  expect(election).toBe(textOf("docs/examples/election-class.ts"));
});

it("the election that is written as a step has as many states as the class", () => {
  const [project, held] = [newProject(), commandsIn(page)[0]!];
  writeFileSync(join(project, "election.ts"), textOf("docs/examples/election.ts"));
  expect(expectOutput({ ...held, output: held.output.replace("Election", "election") }, project)).toBe(0);
}, 120_000);

it("the guide lists every input and effect of a step, with its fields", () => {
  // A new kind is a type error here.
  const fields: Record<(Input<ProtocolTypes> | Effect<ProtocolTypes>)["kind"], string> = {
    start: "`persisted`",
    request: "`request`",
    message: "`from`, `message`",
    timer: "`timer`",
    send: "`to`, `message`",
    persist: "`value`",
    "set-timer": "`timer`, `after: { min, max }`",
    "cancel-timer": "`timer`",
    decide: "`decision`",
  };
  for (const [kind, names] of Object.entries(fields))
    expect(textOf(page)).toContain(`| \`${kind}\` | ${names} |`);
});

it(`the protocol of ${page} is verified, simulated, tested and bounded as shown`, async () => {
  const project = newProject();
  const [held, violated, simulated, random, endless, bounded] = commandsIn(page);
  const diffs = blocksIn(page, "diff");
  const [simulation, test] = blocks.slice(-2);
  const file = join(project, "election.ts");

  writeFileSync(file, election);
  expect(expectOutput(held!, project)).toBe(0);
  applyDiffs(file, diffs.slice(0, 1));
  expect(expectOutput(violated!, project)).toBe(1);

  writeFileSync(file, election);
  writeFileSync(join(project, "simulate.ts"), simulation!);
  expect([expectOutput(simulated!, project), expectOutput(random!, project)]).toEqual([0, 0]);

  writeFileSync(join(project, "election.test.ts"), test!);
  expect(runVitest(project)).toMatch(/Tests +2 passed \(2\)/);
  expect(await typeErrorsIn(join(project, "simulate.ts"))).toEqual([]);
  expect(await typeErrorsIn(join(project, "election.test.ts"))).toEqual([]);

  applyDiffs(file, diffs.slice(1, -1));
  expect(expectOutput(endless!, project)).not.toBe(0);
  applyDiffs(file, diffs.slice(-1));
  expect(expectOutput(bounded!, project)).toBe(0);
}, 120_000);
