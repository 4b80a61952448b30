import { describe, expect, test } from "vitest";
import { sheetAt, type Playback } from "../../../src/figures/index.ts";
import type { Sheet } from "../../../src/figures/sheet/index.ts";
import { ClassSource } from "../../../src/course/listings/class-source.ts";
import { searchFor } from "../../../src/course/listings/harness.ts";
import { durablePaxosHarness, paxosHarness, pbftHarness } from "../../../src/course/listings/index.ts";
import { playIn } from "../../../src/tools/verify/index.ts";
import type { CodeCell } from "../../../src/kernel/ipynb/index.ts";
import { redMarksIn } from "../../figures/sheet/pbft/runs.ts";
import { cellsOf } from "../../lessons/mutants/listing.ts";
import { written } from "../../lessons/lessons.ts";
import { classIn, lessons } from "./lessons.ts";

const stepsOf = ({ situations }: Playback) => situations.flatMap(({ moves }) => moves);

const htmlOf = (result: object) => Reflect.get(result, Symbol.for("Jupyter.display"))()["text/html"];

function isHarmMarked(sheet: Sheet) {
  const { columns, slots, quorum } = sheet;
  if (quorum !== undefined) return redMarksIn(sheet).length > 0;
  if (slots === undefined)
    return (
      new Set(columns.flatMap(({ verdict }) => verdict.values)).size > 1 ||
      columns.some(({ falseDecision }) => falseDecision)
    );
  return (
    slots.some(({ applied }) => applied.some((one) => one?.isUnchosen)) ||
    columns.some(({ fault, boxes }) => fault ?? boxes.some((box) => box.fault))
  );
}

/** The step of its lesson's proof that cites each letter. Sessions are not part of any proof. */
const cited = (steps: Record<string, string>) =>
  Object.fromEntries(
    Object.entries(steps).flatMap(([letters, step]) => letters.split("").map((letter) => [letter, step])),
  );
const blamed: Record<string, Record<string, string>> = {
  "02-single-decree": cited({
    DF: "Step 1",
    BCH: "Step 2",
    IJ: "Step 3",
    AE: "Step 4",
    G: "The value-selection",
    KL: "The learning",
  }),
  "03-failures": cited({ P: "Step 4", Q: "Step 2", R: "Step 3" }),
  "05-multi-paxos": cited({
    AC: "Step 1",
    B: "The value-selection",
    DF: "The guarantee of a heartbeat",
    E: "The learning",
  }),
  "05b-multi-paxos-in-code": cited({ P: "Step 2", Q: "Step 3" }),
  "08-fast-paxos": cited({ A: "The rule of one vote", BC: "The value-selection", D: "The learning" }),
  "09-byzantine": cited({
    AB: "The rule of one request",
    F: "The rule that a certificate",
    CEGH: "Step 1",
    D: "Step 3",
  }),
};

const listings = await Promise.all(
  lessons.map(async ({ lesson, harness }) => {
    const source = new ClassSource(await classIn(lesson));
    return { lesson, harness, source, lines: source.methods.flatMap(({ lines }) => lines) };
  }),
);

describe.each(listings)(
  "the listing of $lesson",
  { timeout: 300_000 },
  ({ lesson, harness, source, lines }) => {
    const checks = harness.subject.checksOf(source.Class);
    const lettered = lines.filter(({ letter }) => letter !== undefined);

    test("has a recorded attack of at most 26 steps on each lettered line, which needs that line to be struck", async () => {
      expect(Object.keys(harness.subject.recorded)).toEqual(lettered.map(({ letter }) => letter));
      const { playback } = await harness.strike(source.Class, lettered[0]!.letter!);
      for (const { letter, method, text, attack } of playback.strikes!) {
        const { turn, steps, methods, sheets } = attack.listing!;
        expect(attack.title).toMatch(new RegExp(`^Without line ${letter}: `));
        const { stage, script } = harness.subject.recorded[letter]!;
        const Struck = source.copy({ without: lettered.find((line) => line.letter === letter) });
        expect(playIn(checks.stages(Struck)[stage]!.model, script).violation, letter).not.toBeNull();
        const step = blamed[lesson]![letter];
        expect(attack.listing!.proofStep, letter).toEqual(
          step && expect.stringMatching(new RegExp(`^${step}.* fails`)),
        );
        expect(steps.length, letter).toBe(stepsOf(attack).length);
        expect(steps.length, letter).toBeLessThanOrEqual(26);
        if (step !== undefined) expect(isHarmMarked(sheetAt(sheets!, steps.length)), letter).toBe(true);
        const struck = methods
          .find(({ name }) => name === method)!
          .lines.findIndex((line) => line.letter === letter);
        expect(new Map(steps[turn! - 1]!.ran).get(method), `${letter}: ${text}`).toContain(struck);
      }
    });

    test("passes its check whole, in the output that the lesson's own test confirms", () => {
      const { cells } = written.find(({ slug }) => slug === lesson)!.notebook;
      const { outputs } = cells.find(({ id }) => id === "listing-check") as CodeCell;
      expect(JSON.stringify(outputs)).toContain(`No violation found in ${source.Class.name}.`);
    });

    test("has each of its letters cited by the text", () => {
      const prose = cellsOf(lesson).flatMap(({ id, text }) =>
        (lesson.startsWith("05")
          ? ["strike-a-line"]
          : ["proof", "agreement-follows", "whole-rule", "what-differs"]
        ).includes(id)
          ? text
          : [],
      );
      const cited = prose
        .join(" ")
        .replaceAll(/\$[^$]*\$/g, "")
        .match(/(?<=\(|\b(?:[Ll]ines?|and) )[A-Z]\b/g);
      expect(new Set(cited)).toEqual(new Set(lettered.map(({ letter }) => letter)));
    });

    test.each(lettered)("is broken by a new search without line $letter", async (without) => {
      const attack = await searchFor(checks, source.copy({ without }));
      expect(attack!.script.length).toBeLessThanOrEqual(26);
    });
  },
);

describe("an edited listing", { timeout: 300_000 }, () => {
  const strike = async (letter: string, ...edit: string[]) =>
    (await paxosHarness.strike(await classIn("02-single-decree", edit), letter)).playback;

  test("is searched for an attack on a new letter", async () => {
    const { title } = await strike("M", "    this.voters.clear();", " M: this.voters.clear();");
    expect(title).toMatch(/^Without line M: .* which no quorum had accepted/);
  });

  test("is not told that a line is unnecessary if the search finds nothing", async () => {
    const playback = await strike(
      "H",
      " I: this",
      "    if (isAbove(this.promised, ballot)) return;\n I: this",
    );
    expect(playback.title).toBe(
      "No attack was found without line H. That does not show that the line is unnecessary.",
    );
    expect(stepsOf(playback)).toEqual([]);
  });

  test("is told if it fails whether or not the line is struck", async () => {
    const { title } = await strike("G", "accepted: this.accepted", "accepted: null");
    expect(title).toMatch(/^With or without line G: /);
  });

  test("gets the counterexample of its check beside its own code", async () => {
    const result = await paxosHarness.check(
      await classIn("02-single-decree", ["if (highest)", "if (false && highest)"]),
    );
    expect(result.verdict).toBe("violated");
    expect(htmlOf(result)).toContain("if (false && highest) return highest.value;");
  });

  test("may depend on the order in which a Map was filled", async () => {
    const verdictAfter = async (...edit: string[]) =>
      (await paxosHarness.check(await classIn("02-single-decree", edit))).verdict;
    expect(
      await verdictAfter("votes.sort((a, b) => compareBallots(b.ballot, a.ballot))", "votes.reverse()"),
    ).toBe("violated");
    const toFirst =
      'this.send([...this.voters][0]!, "thanks");\n    this.decide({ ballot, value });\n  }\n  onThanks() {';
    expect(await verdictAfter("this.decide({ ballot, value });", toFirst)).toBe("passed");
  });

  test("gets its counterexample even if it calls a function that a copy cannot see", async () => {
    const edit = [
      "class Paxos",
      "const isLate = () => false;\nclass Paxos",
      "H: if (isAbove(this.promised, ballot))",
      "H: if (isLate())",
    ];
    expect(htmlOf(await paxosHarness.check(await classIn("02-single-decree", edit)))).toContain(
      "are both chosen",
    );
  });

  test("is told if the node crashes before the marked lines have all taken effect", async () => {
    const edit = [
      " Q: this.save();\n",
      "",
      "accepted: this.accepted });",
      "accepted: this.accepted });\n    this.save();",
    ];
    const result = await durablePaxosHarness.check(await classIn("03-failures", edit));
    expect(htmlOf(result)).toContain("The node crashes before all of this has taken effect.");
  });

  test.each([
    ["Z", [], 'Paxos has no line with the letter "Z". It has A, B, C, D, E, F, G, H, I, J, K and L.'],
    ["H", [" L: ", " B: "], "Paxos has two lines with the letter B. Give one of them another."],
    ["H", ["    this.wanted = value;", "    while (value);"], "`step` never ends"],
  ])("is refused with the reason (%#)", async (letter, edit, message) => {
    await expect(strike(letter, ...edit)).rejects.toThrow(message);
  });
});

describe("the counterexample to an edit of PBFT", { timeout: 300_000 }, () => {
  async function sheetsAfter(...edit: string[]): Promise<readonly Sheet[] | undefined> {
    const html: string = htmlOf(await pbftHarness.check(await classIn("09-byzantine", edit)));
    const { listing }: Playback = JSON.parse(
      /<script type="application\/json">(.*?)<\/script>/s.exec(html)![1]!,
    );
    return listing!.sheets?.frames.map((_, step) => sheetAt(listing!.sheets!, step));
  }

  test("shows the views before its first step, and blames nobody for them", async () => {
    const sheets = (await sheetsAfter("b.view - a.view", "a.view - b.view"))!;
    expect(sheets[0]!.columns.map(({ label, verdict }) => [label, verdict.values])).toEqual([
      ["view 9", []],
      ["view 10", ["(empty)"]],
      ["view 11", []],
    ]);
    expect(redMarksIn(sheets.at(-1)!)).toEqual([
      "Bandra, view 11: ignored certificate",
      "Kurla, view 11: ignored certificate",
    ]);
  });

  test("is judged by the quorum that is safe, and not by the program's own", async () => {
    const last = (await sheetsAfter("Math.floor((this.n + this.faults) / 2)", "Math.floor(this.n / 2)"))!.at(
      -1,
    )!;
    expect([last.quorum, last.rows.length]).toEqual([4, 5]);
    expect(redMarksIn(last)).toContain("Kurla, view 0: received only 3 commits");
  });

  test("is played on the stage if the messages are no longer the lesson's", async () => {
    const edit = ["signer: this.id,", "signer: this.id, more: 1,", " B: if (", " B: if (false && "];
    expect(await sheetsAfter(...edit, " F: if (", " F: if (false && ")).toBeUndefined();
  });
});
