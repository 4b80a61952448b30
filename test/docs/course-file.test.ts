import { describe, expect, it } from "vitest";
import { loadExercise } from "../../src/judge/core/index.ts";
import { weightsFor } from "../../src/grader/course/checks.ts";
import { readCourse } from "../../src/grader/course/course.ts";
import { blocksIn, textOf } from "./guide.ts";

const page = "docs/reference/course-file.md";
const sections = textOf(page).split(/^##+ /m);

function documentedKeys(heading: string): ReadonlySet<string | undefined> {
  const section = sections.find((text) => text.startsWith(`${heading}\n`))!;
  return new Set(Array.from(section.matchAll(/^\| `(\w+)` \|/gm), ([, key]) => key));
}

/** The keys that the parser lists when it rejects the unknown key in `text`. */
function acceptedKeys(text: string): ReadonlySet<string> {
  try {
    readCourse(text, "course.yaml");
  } catch (error) {
    const [, keys] = /expected one of (.*)\.$/.exec((error as Error).message) ?? [];
    if (keys === undefined) throw error;
    return new Set(keys.split(", "));
  }
  throw new Error(`The parser accepted ${text}`);
}

describe(page, () => {
  it.each([
    ["Top-level keys", "xyzzy: 1"],
    ["`homework`", "homework: { hw1: { xyzzy: 1 } }"],
    ["`late`", "late: { xyzzy: 1 }"],
    ["`extensions`", "extensions: [{ xyzzy: 1 }]"],
    ["`excused`", "excused: [{ xyzzy: 1 }]"],
    ["`adjust`", "adjust: [{ xyzzy: 1 }]"],
    ["`owners`", "owners: [{ xyzzy: 1 }]"],
  ])("lists exactly the keys that the parser accepts: %s", (heading, text) => {
    expect(documentedKeys(heading)).toEqual(acceptedKeys(text));
  });

  it("has examples that load", async () => {
    const [rules = "", students = "", times = "", ...others] = blocksIn(page, "yaml");
    expect(others).toEqual([]);
    expect(readCourse(rules, "course.yaml").hiddenSolutions).toContain("acceptor");
    await loadExercise("acceptor");
    const weights = readCourse(rules, "course.yaml").weights.get("acceptor")!;
    expect(() => weightsFor("acceptor", weights)).not.toThrow();
    expect(readCourse(students, "course.yaml").adjust.map(({ kind }) => kind)).toEqual([
      "signed",
      "set",
      "bonus",
    ]);
    expect([...readCourse(times, "course.yaml").deadlines.keys()]).toEqual([
      "acceptor",
      "learner",
      "proposer",
    ]);
  });

  it("gives the defaults of the late rule", () => {
    expect(readCourse("late: { perDay: 10% }", "course.yaml")).toMatchObject({
      grace: {},
      late: { most: Infinity, free: 0 },
    });
  });
});
