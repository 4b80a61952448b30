import { readFile, writeFile } from "node:fs/promises";
import { beforeEach, expect, test } from "vitest";
import type { Recall } from "../../../src/lab/host/lessons.ts";
import { serverOfSuite } from "./server-for-tests.ts";

const source = `Five vote. How many are a majority?

- two
- three

<details><summary>Answer</summary>

**Three.**

</details>`;

const server = serverOfSuite({ resets: true });

beforeEach(async () => {
  const cells = ["votes", "unmarked"].map((id) => {
    const question = { right: 1, ...(id === "votes" && { recall: { text: "Five of five vote." } }) };
    return { cell_type: "markdown", id, metadata: { paxoslab: { question } }, source };
  });
  const title = { cell_type: "markdown", id: "title", metadata: {}, source: "# Votes\n\n## Majorities" };
  const notebook = { cells: [title, ...cells], metadata: {}, nbformat: 4, nbformat_minor: 5 };
  await writeFile(server.path("02-votes.ipynb"), JSON.stringify(notebook));
  const lesson = await server.lesson("02-votes");
  const answer = { choice: "two", isSettled: true, settledOn: "2026-07-01" };
  const answered = lesson.cells.map((cell) => (cell.id === "title" ? cell : { ...cell, answer }));
  expect((await server.save(null, answered, "02-votes")).statusCode).toBe(200);
});

const file = (): string => server.path("work/recall.json");

const recall = async (day: string): Promise<Recall> => server.get(`recall/${day}`);

const note = async (payload: object): Promise<number> =>
  (await server.ask("POST", "recall", payload)).statusCode;

test("the recall API schedules a question for the next day, and then after a longer interval", async () => {
  expect(await recall("2026-07-01")).toEqual({
    questions: [],
    next: { day: "2026-07-02", titles: ["Votes"] },
  });
  const [question] = (await recall("2026-07-02")).questions;
  expect(question).toEqual({
    name: "02-votes/votes",
    lesson: "02-votes",
    cell: "votes",
    title: "Votes",
    section: "Majorities",
    question: { text: "Five of five vote.", choices: ["two", "three"], right: 1, explanation: "**Three.**" },
  });
  const { name } = question!;
  expect(await note({ day: "2026-07-02", kind: "answered", name, isRight: true })).toBe(200);
  expect((await recall("2026-07-02")).next?.day).toBe("2026-07-05");
  expect(await note({ day: "2026-07-05", kind: "put away" })).toBe(200);
  expect((await recall("2026-07-05")).questions).toEqual([]);
  expect((await recall("2026-07-06")).questions).toHaveLength(1);
});

test("the recall API renames a damaged history file and still returns the due questions", async () => {
  await writeFile(file(), "{ rain");
  expect((await recall("2026-07-02")).questions).toHaveLength(1);
  expect(await readFile(`${file()}.unreadable`, "utf8")).toBe("{ rain");
});

test("the recall API rejects a malformed event or date with 400", async () => {
  expect(await note({ day: "yesterday", kind: "put away" })).toBe(400);
  expect(await note({ day: "2026-07-02", kind: "answered" })).toBe(400);
  expect((await server.ask("GET", "/lab/api/recall/rain")).statusCode).toBe(400);
});
