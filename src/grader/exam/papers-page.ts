import type { Paper, Question } from "./papers.ts";
import { documentHtml, labelOf, sheetsHtml, type Heading } from "./sheets.ts";

/** The millimetres that a Letter page, which is shorter than A4, has left below the longest heading. */
const pageHeight = 232;
const instructionsHeight = 25;

const blank = (label: string): string => `${label} <span class="blank"></span>`;

function questionHtml(question: Question, number: number, paper: number): string {
  const boxes = question.tables.flatMap(({ prompts }) => prompts).length;
  const tables = question.tables.map(({ html, prompts }, table) => {
    const asked = prompts.map(
      (prompt, index) =>
        `<p class="box${boxes === 1 ? " wide" : ""}">${labelOf(table * prompts.length + index, boxes)}${prompt}<span></span></p>`,
    );
    return (question.tables.length > 1 ? `<h3>Run ${table + 1}</h3>` : "") + html + asked.join("");
  });
  // Every question names its paper, in case a large font pushes it onto a page without a heading.
  return `<section><h2>${number}. ${question.title} <small>paper ${paper}</small></h2>
<p>${question.introduction}</p>${tables.join("\n")}
<p class="why">${blank(`Which rules did you use in question ${number}?`)}</p></section>`;
}

function paperHtml(questions: Paper, paper: number, heading: Heading): string {
  const notation = [...new Set(questions.flatMap((question) => question.notation))];
  const pages = [
    `<p>All questions are worth the same. Only the boxes are marked, not your explanations.</p>
${notation.length === 0 ? "" : `<p><b>Notation.</b> ${notation.join(" ")}</p>`}`,
  ];
  let filled = instructionsHeight;
  for (const [index, question] of questions.entries()) {
    if (filled + question.height > pageHeight) {
      pages.push("");
      filled = 0;
    }
    pages[pages.length - 1] += questionHtml(question, index + 1, paper);
    filled += question.height;
  }
  // Photocopies share a paper's number, so only the student can say whose a loose page is.
  const labels = ["Name:", "Student number:", ...(heading.date === undefined ? ["Date:"] : [])];
  const student = `<p class="student">${labels.map(blank).join(" ")}</p>\n`;
  return `<article>${sheetsHtml(
    heading,
    `Paper ${paper}`,
    pages.map((page) => student + page),
  )}</article>`;
}

/** All the papers, each beginning on a new page. They contain neither the answers nor the seed. */
export const papersPage = (papers: readonly Paper[], heading: Heading): string =>
  documentHtml(
    `${heading.title}: exam papers`,
    papers.map((questions, index) => paperHtml(questions, index + 1, heading)).join("\n"),
  );
