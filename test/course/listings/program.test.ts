import { expect, test } from "vitest";
import { levelNumbered } from "../../../src/course/levels/index.ts";
import { ClassSource, type ProcessClass } from "../../../src/course/listings/class-source.ts";
import { MultiPaxos } from "../../../src/course/listings/log-program.ts";
import { Replica } from "../../../src/course/listings/pbft-program.ts";
import { DurablePaxos, Paxos } from "../../../src/course/listings/program.ts";
import { protocolOf } from "../../../src/protocols/core/index.ts";
import { classIn, listingIn } from "./lessons.ts";

/** The code without its layout, and with the library's way of marking a line turned into a label. */
const textOf = (Class: ProcessClass) =>
  String(Class)
    .replaceAll(/\/\*[^]*?\*\/|\/\/.*|\s/g, "")
    .replaceAll(",}", "}")
    .replaceAll(/\(0,__vite\w+\.(\w+)\)|__vite\w+\./g, "$1")
    .replace("has(_letter){returntrue;}", "")
    .replaceAll(/if\(this\.has\("(\w)"\)&&/g, "$1:if(")
    .replaceAll(/if\(this\.has\("(\w)"\)\)/g, "$1:");

test.each([
  { lesson: "02-single-decree", Copy: Paxos },
  { lesson: "03-failures", Copy: DurablePaxos },
  { lesson: "09-byzantine", Copy: Replica },
])("the program that the figures and levels run is the listing of $lesson", async ({ lesson, Copy }) => {
  const Listed = await classIn(lesson);
  expect(textOf(Copy)).toBe(textOf(Listed));
  expect(new ClassSource(Listed).methods.length).toBeGreaterThan(2);
  expect(protocolOf(Copy as typeof Paxos, 3).initial(0)).toEqual(
    protocolOf(Listed as typeof Paxos, 3).initial(0),
  );
});

test("the program that lesson 05b continues is the listing of lesson 05, without its letters", async () => {
  const Listed = await classIn("05-multi-paxos");
  expect(textOf(MultiPaxos)).toBe(textOf(Listed).replaceAll(/(?<=[;{])[A-F]:/g, ""));
});

test.each([
  [3, "02-single-decree"],
  [4, "02-single-decree"],
  [5, "03-failures"],
  [6, "02-single-decree"],
  [7, "02-single-decree"],
  [12, "08-fast-paxos"],
])("level %i quotes a line of the listing of %s", async (number, lesson) => {
  const { bug } = await levelNumbered(number).load();
  expect(listingIn(lesson)).toContain(bug!.correctLine);
});
