export { keyPage } from "./key-page.ts";
export { papersPage } from "./papers-page.ts";
export { drawPapers, type Paper, type QuestionName } from "./papers.ts";
