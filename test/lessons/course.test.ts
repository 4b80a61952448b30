import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import MiniSearch from "minisearch";
import { parseSync, Visitor } from "oxc-parser";
import { describe, expect, test } from "vitest";
import { catalogue } from "../../src/judge/core/catalogue.ts";
import { isLearnersId, prepareForLearners, titlesIn, type Cell } from "../../src/kernel/ipynb/index.ts";
import { searchOptions } from "../../src/lab/front/search.ts";
import { searchIndex } from "../../src/lab/front/search-index.ts";
import { formerChoicesOf, ourMetadata, stringsIn } from "../../src/lab/shared/cells.ts";
import { namesIn } from "../../src/lab/shared/needed-cells.ts";
import { linkedSource } from "../../src/lab/shared/linked-sources.ts";
import { describeLesson } from "../../src/lab/shared/course-texts.ts";
import { lessonNumber, partsOf } from "../../src/lab/shared/paths.ts";
import type { EditableCell } from "./editable-cell.ts";
import { folder, questionOf, rightChoiceOf, written } from "./lessons.ts";

const lessons = written.map(({ slug, notebook: source }) => {
  const notebook = prepareForLearners(source);
  return { slug, notebook, ...describeLesson(notebook, slug) };
});

const ids = (cells: readonly Cell[]): readonly unknown[] => cells.map(({ id }) => id);

describe.each(lessons)("$slug", (lesson) => {
  const { slug, notebook } = lesson;
  const texts = notebook.cells.filter(({ cell_type: type }) => type === "markdown");
  const code = notebook.cells.filter(({ cell_type: type }) => type === "code");
  const prose = texts.map(({ source }) => source).join("\n\n");

  test("begins with a title that has its number", () => {
    expect(texts[0]?.source).toMatch(new RegExp(`^# ${lessonNumber(slug)} · `));
  });

  test("has no cell whose id would make the lab take it for the learner's own", () => {
    expect(ids(notebook.cells.filter(({ id }) => isLearnersId(id!)))).toEqual([]);
  });

  test("has a test file, which checks the correct choice of each question", () => {
    const claims = readFileSync(join(import.meta.dirname, `${slug}.slow.test.ts`), "utf8");
    const questions = texts.filter((cell) => rightChoiceOf(cell) !== undefined);
    expect(ids(questions.filter(({ id }) => !claims.includes(`correctChoice("${id}")`)))).toEqual([]);
  });

  test("text cells have text, and code cells have code", () => {
    const hasCode = ({ source }: Cell): boolean =>
      /^(?:import .* from |const \w+ = |show\()/m.test(source.replaceAll(/^```[^]*?^```/gm, ""));
    const isCode = ({ source }: Cell): boolean => {
      const { errors, program } = parseSync("cell.ts", source);
      return errors.length === 0 && program.body.length > 0;
    };
    expect(ids(texts.filter(hasCode))).toEqual([]);
    expect(ids(code.filter((cell) => !isCode(cell)))).toEqual([]);
  });

  // tslab compiles `{ name }` to a reference that cannot see the variables of earlier cells.
  test("writes `{ name: name }` for a variable of an earlier cell", () => {
    const shorthands = code.flatMap(({ id, source }) => {
      const names: string[] = [];
      new Visitor({
        ObjectExpression({ properties }) {
          for (const property of properties)
            if (property.type === "Property" && property.shorthand)
              names.push(source.slice(property.start, property.end));
        },
      }).visit(parseSync("cell.ts", source).program);
      const { declared, used } = namesIn(source);
      return names.filter((name) => used.has(name) && !declared.has(name)).map((name) => `${id}: ${name}`);
    });
    expect(shorthands).toEqual([]);
  });

  test("a question that explains its wrong choices explains each of them", () => {
    const isIncomplete = (cell: Cell): boolean =>
      cell.source.includes("Why not the others:") && questionOf(cell)?.reasons === undefined;
    expect(ids(texts.filter(isIncomplete))).toEqual([]);
  });

  test("maps former choices and headings to ones that it has today", () => {
    for (const cell of texts)
      expect(questionOf(cell)?.choices ?? [], cell.id).toEqual(
        expect.arrayContaining(Object.values(formerChoicesOf(cell))),
      );
    const renamed = Object.values(stringsIn(ourMetadata(notebook.metadata)["formerHeadings"]));
    expect(titlesIn(prose).map(({ title }) => title)).toEqual(expect.arrayContaining(renamed));
  });

  test("leads to each of its exercises, and all its links lead somewhere", () => {
    const links = [...prose.matchAll(/\]\((?!https?:)([^)#]+)/g)].map(([, path]) => path!);
    const exercises = catalogue.filter((one) => one.lesson === slug).map((one) => `../exercises/${one.slug}`);
    expect(links).toEqual(expect.arrayContaining(exercises));
    expect(links.filter((path) => !existsSync(join(folder, path)))).toEqual([]);
    // The lab and the site can open only these.
    const isServed = (path: string): boolean =>
      path.endsWith(".ipynb") || /^\.\.\/exercises\/[\w-]+$/.test(path) || linkedSource(path) !== null;
    expect(links.filter((path) => !isServed(path))).toEqual([]);
  });

  const part = partsOf(lessons).find((one) => one.lessons.includes(lesson))!.lessons;
  const next = part[part.indexOf(lesson) + 1];
  if (next !== undefined) {
    test("links to the next lesson", () => {
      expect(prose).toContain(`](${next.slug}.ipynb`);
    });
  }

  test("each cell that learners edit has answers that are tried", async () => {
    const isEdited = ({ source, metadata }: Cell): boolean =>
      source.includes("fix me") ||
      (metadata["nbgrader"] as { solution?: boolean } | undefined)?.solution === true;
    const { cells: tried } = existsSync(join(import.meta.dirname, "answers", `${slug}.ts`))
      ? ((await import(`./answers/${slug}.ts`)) as { readonly cells: readonly EditableCell[] })
      : { cells: [] };
    expect(tried.map(({ id }) => id)).toEqual(expect.arrayContaining([...ids(code.filter(isEdited))]));
  });
});

test("each lesson has its place in a part of the course", () => {
  expect(partsOf(lessons).map(({ title }) => title)).not.toContain("Other lessons");
});

test("each exercise belongs to a lesson that is there", () => {
  expect(catalogue.filter(({ lesson }) => !lessons.some(({ slug }) => slug === lesson))).toEqual([]);
});

describe("the search", () => {
  const glossary = readFileSync(join(folder, "../docs/glossary.md"), "utf8");
  const index = MiniSearch.loadJSON(searchIndex({ lessons, exercises: [] }, glossary), searchOptions);

  test.each([
    ["FLP", "04"],
    ["jitter", "04b"],
    ["retry", "05"],
    ["failover", "06"],
    ["skip prepare", "05"],
    ["joint consensus", "07"],
    ["clock drift", "07b"],
    ["3f+1", "09"],
    ["３ｆ＋１", "09"],
    ["3f + 1", "09"],
    ["matchIndex", "10"],
    ["nextIndex", "10"],
    ["previous term", "10"],
    ["Raft vs Paxos", "10"],
    ["3PC", "10b"],
    ["pre-vote", "06c"],
    ["lock expired", "11"],
    ["request timed out", "11"],
    ["two data centers", "13"],
  ])("finds “%s” in lesson %s, among the first three places", (words, number) => {
    const first = index.search(words).slice(0, 3);
    expect(first.map(({ slug }) => lessonNumber(slug as string))).toContain(number);
  });

  test("takes a short word exactly", () => {
    const terms = index.search("nack").flatMap((found) => found.terms);
    expect(new Set(terms.map((term) => term.slice(0, 4)))).toEqual(new Set(["nack"]));
  });
});
