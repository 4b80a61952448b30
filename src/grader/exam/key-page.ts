import { nodes } from "../../protocols/core/index.ts";
import { escapeHtml, formatCount } from "../../text/index.ts";
import type { Paper, Question } from "./papers.ts";
import { documentHtml, labelOf, sheetsHtml, type Heading } from "./sheets.ts";

const rowsPerPage = 6;
const reasonedQuestionsPerPage = 5;

/** A question has one, two or four boxes, so each box gets a whole number of marks. */
const marksPerQuestion = 4;

const inGroupsOf = (size: number, items: readonly string[]): readonly string[] =>
  nodes(Math.ceil(items.length / size)).map((group) =>
    items.slice(group * size, (group + 1) * size).join("\n"),
  );

/** The answer and the reason for each box of a question. */
const boxesOf = ({ tables }: Question) =>
  tables
    .flatMap(({ answer, reasons }) => answer.map((text, index) => ({ text, reason: reasons[index]! })))
    .map(({ text, reason }, index, { length }) => ({ answer: labelOf(index, length) + text, reason }));

function marksText(question: Question): string {
  const { length } = boxesOf(question);
  return `${formatCount(marksPerQuestion / length, "mark")}${length === 1 ? "" : " per box"}`;
}

/** The table from which to mark, with one row for each paper, divided into pages. */
function answerTables(papers: readonly Paper[]): readonly string[] {
  const headings = papers[0]!.map(
    (question, index) => `<th>${index + 1}. ${question.title}<br><b>${marksText(question)}</b></th>`,
  );
  const cellOf = (question: Question): string =>
    `<td>${boxesOf(question)
      .map(({ answer }) => answer)
      .join("<br>")}</td>`;
  const rows = papers.map(
    (questions, index) => `<tr><th>${index + 1}</th>${questions.map(cellOf).join("")}</tr>`,
  );
  return inGroupsOf(rowsPerPage, rows).map(
    (group) => `<table class="key"><thead><tr><th>paper</th>${headings.join("")}</tr></thead>
${group}</table>`,
  );
}

/** Pages that can be handed out, because they show neither the seed nor another paper's answers. */
function reasonPages(questions: Paper, paper: number): readonly string[] {
  const sections = questions.map((question, index) => {
    const boxes = boxesOf(question).map(({ answer, reason }) => `<p><b>${answer}.</b> ${reason}</p>`);
    return `<section><h2>${index + 1}. ${question.title} <small>${marksText(question)}, paper ${paper}</small></h2>\n${boxes.join("\n")}</section>`;
  });
  return inGroupsOf(reasonedQuestionsPerPage, sections).map(
    (group) => `<div class="reasons"><p><b>Answers and reasons for paper ${paper}</b></p>\n${group}</div>`,
  );
}

/** The answers, the version and command that draw the same papers again, and the reasons. */
export function keyPage(
  papers: readonly Paper[],
  heading: Heading,
  version: string,
  command: string,
): string {
  const instructions = `<p>The suggested marks add up to ${marksPerQuestion} for a question and ${marksPerQuestion * papers[0]!.length} for the paper. A box earns its marks only if it is entirely right.
A list of servers, values or steps may be in any order, but slots may not.
The reasons for each paper follow the table of answers.</p>
<p>Keep the seed secret, because anybody who has it can compute this key. With paxoslab ${escapeHtml(version)}, this command draws the same papers again:</p>
<p><code>${escapeHtml(command)}</code></p>\n`;
  const [first, ...others] = answerTables(papers);
  const reasons = papers.flatMap((questions, index) => reasonPages(questions, index + 1));
  return documentHtml(
    `${heading.title}: key`,
    sheetsHtml(heading, "Key", [instructions + first!, ...others, ...reasons]),
  );
}
