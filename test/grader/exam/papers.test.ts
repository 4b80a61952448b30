import { expect, test } from "vitest";
import { drawPapers, keyPage, papersPage } from "../../../src/grader/exam/index.ts";
import { drawerOf } from "../../../src/grader/exam/papers.ts";
import { reading } from "../../../src/grader/exam/reading.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";

test("a question is refused if its two keys differ", () => {
  const key = reading.misconceptions["a write without a reply has no effect"]!.answer;
  expect(() => drawerOf({ ...reading, key })(createRandom(1), new Set())).toThrow(
    "The two keys of “A linearizable register” differ",
  );
});

test("the search for a question that does not exist ends with an error", () => {
  const [table] = [reading.draw({ ...createRandom(1), nextRound: () => undefined })];
  const impossible = {
    ...reading,
    draw: (choices: Parameters<typeof reading.draw>[0]) => choices.pick([table]),
    rule: () => ["0"],
    goals: () => [false],
    misconceptions: {},
  };
  expect(() => drawerOf(impossible)(createRandom(1), new Set())).toThrow("No run was found");
});

test("a question that an earlier paper has is drawn again", () => {
  const papers = drawPapers(["reading"], () => createRandom(1));
  expect(papers.next().value).not.toEqual(papers.next().value);
});

test("every page of a paper has the heading, its number, and blanks that identify the student", () => {
  const paper = drawPapers(["crash", "reading"], () => createRandom(1)).next().value;
  const pages = papersPage([paper, paper], { title: "CS 425", date: undefined })
    .split('<div class="sheet">')
    .slice(1);
  expect(pages.map((page) => /Paper \d, page \d of \d/.exec(page)?.[0])).toEqual([
    "Paper 1, page 1 of 2",
    "Paper 1, page 2 of 2",
    "Paper 2, page 1 of 2",
    "Paper 2, page 2 of 2",
  ]);
  for (const page of pages) expect(page).toMatch(/CS 425.*Name:.*Student number:.*Date:/s);
  expect(pages[0]).toContain("plain number");
});

test("the key suggests a mark for each box, so that every question is worth four", () => {
  const paper = drawPapers(["crash", "adopt"], () => createRandom(1)).next().value;
  const key = keyPage([paper], { title: "CS 425", date: undefined }, "0.4.0", "--seed hidden");
  const [, answers = "", reasons = ""] = key.split('<div class="sheet">');
  for (const page of [answers, reasons])
    expect(page.match(/\d marks? per box/g)).toEqual(["2 marks per box", "1 mark per box"]);
  expect(answers).toContain("8 for the paper");
});

test("the key has a reason for each box, and the seed only on its first page", () => {
  const paper = drawPapers(["crash", "reading"], () => createRandom(1)).next().value;
  const key = keyPage([paper], { title: "CS 425", date: undefined }, "0.4.0", "--seed hidden");
  const [, answers, reasons] = key.split('<div class="sheet">');
  expect(answers).toContain("hidden");
  expect(reasons).not.toContain("hidden");
  for (const table of paper.flatMap(({ tables }) => tables))
    expect(reasons).toContain(`${table.answer[0]}.</b> ${table.reasons[0]}`);
});
