import { describe, expect, it } from "vitest";
import { memberOf, readCourse, render, withCourse, type Grade } from "../../src/grader/index.ts";
import { recipientInCanvas, recipientInMoodle } from "./importers.ts";
import { withNames, reportOf, textIn, pagesIn } from "./fixtures.ts";
import { right, absent, six } from "./class-of-six.ts";
const file = { path: "acceptor.ts", size: 1234, sha256: "9f86d081" };

/** Somebody whose download got all points, or who handed in nothing. */
const gradeOf = (student: string, more: Partial<Grade> = {}): Grade => ({
  ...(more.download === undefined ? absent : { ...right, file }),
  ...more,
  student,
});

describe("feedback files", () => {
  it("reach each student of Moodle, whatever is in the name", () => {
    const names = ["Asha Rao_4711", "Ben O'Neil_4712", "under_score / Chloé_4713"];
    const grades = names.map((name) => gradeOf(name, { download: `${name}_assignsubmission_file` }));
    const pages = pagesIn(reportOf(...grades, gradeOf("Nina Nobody_4799")), "feedback");
    expect([...pages.keys()].map(recipientInMoodle)).toEqual([
      ["4711", "feedback.html"],
      ["4712", "feedback.html"],
      ["4713", "feedback.html"],
    ]);
  });

  it("reach each student of Canvas, by the number of a file that was handed in", () => {
    const report = reportOf(
      gradeOf("raoasha_4711", { download: "raoasha_4711_90210_acceptor.ts" }),
      gradeOf("martinchloe_4713", { download: "martinchloe_LATE_4713_90215_my_2_acceptor-1.ts" }),
      gradeOf("nobodynina_4799"),
    );
    const pages = pagesIn(report, "feedback");
    expect([...pages.keys()].map(recipientInCanvas)).toEqual([
      ["4711", "90210"],
      ["4713", "90215"],
    ]);
    // Canvas gives it the name of the program that was handed in.
    const [text = ""] = pages.values();
    expect(text).toMatch(/^\uFEFFraoasha_4711\nPaxos Lab, 21 December 2026\n\nThe acceptor: (\d+) of \1\n/);
    expect(text).not.toContain("<");
  });

  it("need the names of Canvas's files, which older reports do not have", () => {
    const { download: _, ...older } = gradeOf("raoasha_4711", { download: "" });
    const report = reportOf(older, gradeOf("Nobody, Nina_4799"));
    expect(() => render(report, "feedback", {})).toThrow(/Grade the download again/);
  });

  it("are refused for submissions that did not come from a platform", () => {
    const report = reportOf(gradeOf("Asha", { download: "Asha" }));
    expect(() => render(report, "feedback", {})).toThrow(/Use --format html/);
  });
});

describe("student names in reports", () => {
  const class2 = [
    memberOf({ name: "Rao, Asha", number: "4711" }),
    memberOf({ name: "Sen, Bela", number: "4712" }),
    memberOf({ name: "Sen, Bela", number: "4713" }),
  ];
  const report = withNames(
    reportOf(
      ...["raoasha_4711", "senbela_4712", "senbela_4713"].map((name) => gradeOf(name, { download: name })),
    ),
    class2,
  );
  const people = ["Asha Rao", "Bela Sen (senbela_4712)", "Bela Sen (senbela_4713)"];

  it("come from the roster, and namesakes get distinct pages", () => {
    const pages = [...pagesIn(report)];
    expect(pages.map(([name]) => name)).toEqual([
      "index.html",
      "Asha-Rao.html",
      "Bela-Sen-senbela-4712.html",
      "Bela-Sen-senbela-4713.html",
    ]);
    expect(pages.slice(1).map(([, text]) => /<title>(.*)<\/title>/.exec(text)![1])).toEqual(people);
  });

  it.each(["markdown", "csv", "junit", "canvas"] as const)("appear in the %s format", (format) => {
    const text = textIn(report, format);
    expect(text).toContain("Asha Rao");
    if (format === "csv") expect(text).toContain("\nraoasha_4711,acceptor,");
  });
});

describe("a student's page", () => {
  it("has the title of the course", () => {
    const course = readCourse("title: Consensus, homework 2", "course.yaml");
    const pages = pagesIn(withCourse(reportOf(gradeOf("Asha")), course));
    expect(pages.get("Asha.html")).toContain("<p>Consensus, homework 2, 21 December 2026</p>");
  });

  it("has the name, the day, the total, and the file that was judged", () => {
    const grade = gradeOf("Asha Rao_4711", { download: "x", handedIn: { at: "2026-12-01 10:00" } });
    const page = pagesIn(reportOf(grade)).get("Asha-Rao.html")!;
    expect(page).toContain("<h1>Asha Rao</h1>");
    expect(page).toContain("21 December 2026");
    expect(page).toMatch(new RegExp(`Total</th><td class="number">${grade.of} of ${grade.of}</td>`));
    expect(page).toContain("acceptor.ts, 1,234 bytes, SHA-256 9f86d081, handed in 2026-12-01 10:00");
    expect(page).not.toContain("bubblewrap");
  });

  it("says only once what is wrong with a whole submission", () => {
    const result = { kind: "not readable", sentence: "homework.rar cannot be opened here." } as const;
    const grades = ["acceptor", "proposer"].map((exercise) => ({ ...gradeOf("Asha"), exercise, result }));
    const page = pagesIn({ ...six, grades }).get("Asha.html")!;
    expect(page.split(result.sentence)).toHaveLength(2);
    expect(page).toContain("<h2>The acceptor, The proposer</h2>");
  });

  it("agrees with the class's page about what was not handed in", () => {
    const pages = pagesIn(reportOf(gradeOf("Nina")));
    expect(pages.get("index.html")).toContain('<td class="number">–</td><td class="number">–</td>');
    expect(pages.get("Nina.html")).toContain('Total</th><td class="number">–</td>');
    expect(pages.get("Nina.html")).not.toContain("0 of");
  });
});
