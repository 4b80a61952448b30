/** Submissions in the forms that the platforms' export code gives them. */
import { expect, it } from "vitest";
import { contentsOf } from "../../../../src/grader/intake/contents.ts";
import { workFile } from "../../../../src/lab/shared/storage/work-file.ts";
import { escapeHtml } from "../../../../src/text/index.ts";
import { recipientInMoodle } from "../../importers.ts";
import { oneHomework, right, wrong } from "./one-homework.ts";

const work = workFile(
  new Map([
    ["exercises/ballots/ballots.ts", right],
    ["exercises/ballots/ballots.attempt-1.ts", wrong],
  ]),
);
const paragraphs = right
  .split("\n")
  .map((line) => `<p>${escapeHtml(line)}</p>`)
  .join("");

it.each([
  [
    "raoasha_101_text.html",
    `<head><title>hw1: Asha Rao</title></head><body><h1>hw1: Asha Rao</h1><div>${paragraphs}</div></body>`,
  ],
  ["raoasha_101_1_paxoslab-work (1).json", work],
  ["raoasha_101_1_homework.json", Buffer.from(`\uFEFF${work}`, "utf16le")],
  ["Asha Rao 2026-10-10 paxoslab-work.json", work],
])("a correct solution in %s gets full points", async (name, content) => {
  const { grade, points } = await oneHomework({ [name]: content });
  expect([await grade(), points()]).toEqual([0, [10, 0, 0]]);
});

it.each([
  ["a forbidden import", "ballots.ts", `import "node:assert";\n${right}`, "imports node:assert"],
  [
    "a name that only Node has",
    "ballots.ts",
    right.replaceAll(/^export function.*\{$/gm, "$& if (process.env.DEBUG) {}"),
    "No check ran",
  ],
  ["only a README", "README.md", "See my repository.", "README.md"],
  ["a truncated work file", "paxoslab-work.json", work.slice(0, 200), "work file is damaged"],
])("a zero for %s is flagged", async (_, name, content, reason) => {
  const { grade, points, said } = await oneHomework({ [`raoasha_101_1_${name}`]: content });
  expect([await grade(), points()]).toEqual([5, [0, 0, 0]]);
  expect(said()).toContain(reason);
});

it("Canvas's group export credits all members, and its Test Student is not flagged", async () => {
  const { grade, points } = await oneHomework({
    "teamred_101_1_ballots.ts": right,
    "studenttest_199_2_ballots.ts": "}",
    "groups.csv":
      'name,canvas_user_id,user_id,group_name,canvas_group_id\n"Rao, Asha",101,S1,Team Red,31\n"Sen, Bela",102,S2,Team Red,31',
  });
  expect([await grade(), points()]).toEqual([0, [10, 10, 0]]);
});

it("a declaration that everybody hands in is reported once", async () => {
  const files = ["raoasha_101", "senbela_102", "daschitra_103"].flatMap((student, nth) => [
    [`${student}_1_ballots.ts`, wrong] as const,
    [`${student}_2_Declaration${["", "-1", " (2)"][nth]}.pdf`, "%PDF-1.7"] as const,
  ]);
  const { grade, said } = await oneHomework(Object.fromEntries(files));
  expect(await grade()).toBe(0);
  expect(said().match(/Declaration/g)).toHaveLength(1);
});

it("a Moodle group gets one page under its own number, without its members' private entries", async () => {
  const { grade, path, read } = await oneHomework(
    {
      "Team Red_5_assignsubmission_file/ballots.ts": right,
      "Chitra Das 2026-10-10 ballots.ts": right,
      "worksheet.csv": `Identifier,Full name,Group,Last modified (submission)
Participant 3,Asha Rao,Team Red,2026-10-12 10:00
Participant 4,Bela Sen,Team Red,2026-10-12 10:00
Participant 5,Chitra Das,Team Blue,-`,
    },
    "extensions: [{ student: Bela Sen, until: 2026-10-20, because: in hospital }]",
  );
  expect(await grade()).toBe(0);
  const pages = await contentsOf({ path: path("moodle-feedback.zip") });
  expect(pages.map((page) => recipientInMoodle(page.path))).toEqual([["5", "feedback.html"]]);
  const text = new TextDecoder().decode(await pages[0]!.read(1e6));
  expect(text).toContain("Team Red");
  expect(text).not.toMatch(/hospital|day late|Asha|Bela|Chitra/);
  expect(read("moodle.csv")).toMatch(/Participant 4,Bela Sen,10,.*in hospital/);
});

it("anonymous marking gets one item, and a draft is still flagged", async () => {
  const { grade, said, read } = await oneHomework({
    "Participant_11_assignsubmission_file/ballots.ts": right,
    "Participant_12_assignsubmission_file/ballots.ts": right,
    "worksheet.csv": `Identifier,Status,Last modified (submission)
Participant 11,Submitted for grading,2026-10-10 10:00
Participant 12,Draft (not submitted),2026-10-10 10:00`,
  });
  expect(await grade()).toBe(5);
  expect(said()).toMatch(/revealed the identities.*Participant_12.*Draft/s);
  expect(said() + read("pages/index.html")).not.toMatch(/WHO|not on the roster/);
});

it("a Canvas group's feedback has none of the uploader's private entries", async () => {
  const { grade, path } = await oneHomework(
    {
      "teamred_101_1_ballots.ts": right,
      "groups.csv": "Name,ID,Group\nAsha Rao,101,Team Red\nBela Sen,102,Team Red",
    },
    "adjust: [{ student: Asha Rao, exercise: ballots, points: -5, because: misconduct }]",
  );
  await grade();
  const pages = await contentsOf({ path: path("canvas-feedback.zip") });
  expect(pages.map((page) => page.path)).toEqual(["teamred_101_1_feedback.txt"]);
  expect(new TextDecoder().decode(await pages[0]!.read(1e6))).not.toMatch(/misconduct|Asha/);
});

it("a solution takes precedence over a work file beside it", async () => {
  const { grade, points } = await oneHomework({
    "raoasha_101_1_ballots.ts": right,
    "raoasha_101_2_paxoslab-work.json": workFile(new Map([["exercises/ballots/ballots.ts", wrong]])),
  });
  await grade();
  expect(points()).toEqual([10, 0, 0]);
});
