/** `parseBallot`, on valid strings and on strings that are nearly valid. */
import * as fc from "fast-check";
import { sameData } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { literal } from "../../core/literal.ts";
import { labels, seeded, timestamp, type Label } from "./labels.ts";
import type { BallotsCalls } from "./port.ts";

const valid = ["10_3", "1_2", "0_0", "0_7", "7_0", "3_226", `${seeded}_12`, "007_1", "1_010", "00_09"];
const large = [
  `${timestamp}_70000`,
  `${2 ** 31}_${2 ** 32}`,
  `${10 ** 15}_${10 ** 15 - 1}`,
  "1999999999999999_2000000000000000",
];
/** Leading zeros make a string of any length valid. */
const padded = [20, 400].flatMap((length) => [
  `${"7".padStart(length, "0")}_1`,
  `1_${"7".padStart(length, "0")}`,
]);
const incomplete = ["1_", "_2", "12", "", "_", "1_2_3", "1:2", "1-2", "1.2", "1 2", "1_2\n3", "1\n2_3"];
/** Strings that are not plain digits, but that `Number` converts without throwing. */
const notDigits = ["1.5", "1.0", "1e3", "0x1", "0b1", "-0", " ", "Infinity", "NaN"];
/** Stray characters to insert. `/` and `:` are next to the digits in ASCII, and the last two are digits of other scripts. */
const strays = ["x", " ", "\n", "_", "-", "+", ".", "/", ":", ",", "\r", "\t", "e", "n", "७", "７"];

const digits = fc.stringMatching(/^0{0,3}[0-9]{1,9}$/);

/** A valid string with up to two insertions. Two flaws can hide each other, as in "1_2\n3_4" or " 1_2 ". */
const nearlyValid = fc
  .tuple(
    digits,
    digits,
    fc.array(fc.tuple(fc.nat(20), fc.constantFrom(...strays, "_3", "\n3_4")), { maxLength: 2 }),
  )
  .map(([round, node, edits]) =>
    edits.reduce((text, [at, stray]) => text.slice(0, at) + stray + text.slice(at), `${round}_${node}`),
  );

export const parsing = generated<BallotsCalls, string, Label>({
  labels,
  examples: [
    ...valid,
    ...large,
    ...padded,
    ...incomplete,
    ...strays.flatMap((stray) => [`${stray}1_2`, `1${stray}_2`, `1_${stray}2`, `1_2${stray}`, `1${stray}2`]),
    "1_2\n3_4",
    ...notDigits.flatMap((part) => [`${part}_2`, `1_${part}`]),
  ],
  inputs: nearlyValid,
  count: 100,
  faults: { parseBallot: "parses", parseBallotRejects: "parses" },
  play(module, input, trial, label) {
    const text = input.replace(String(seeded), String(label({ round: seeded, node: 0 }).round));
    const match = /^(\d+)_(\d+)$/.exec(text);
    const ballot = match && { round: Number(match[1]), node: Number(match[2]) };
    if (ballot === null && trial.probe(() => module.parseBallotRejects(text))) return;
    const expected = ballot === null ? "a RangeError" : literal(ballot);
    // If the call throws, this note is the only part of the feedback that says what was expected.
    trial.note(
      () => `This string is ${ballot === null ? "invalid, so the call must throw a RangeError" : "valid"}.`,
    );
    const actual = module.parseBallot(text);
    trial.check("parses", sameData(actual, ballot), () => ({
      sentence: `parseBallot(${literal(text)}) returns ${literal(actual)}, but it must ${ballot === null ? "throw" : "return"} ${expected}.`,
      expected,
    }));
  },
});
