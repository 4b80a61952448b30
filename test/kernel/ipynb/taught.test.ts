import { expect, it } from "vitest";
import { gameType } from "../../../src/kernel/ipynb/lesson.ts";
import { prepareForLearners } from "../../../src/kernel/ipynb/index.ts";
import { codeCell, markdownCell, notebookOf } from "./example.ts";

const code = codeCell("`<!-- fact: a -->`");
const text = markdownCell("Kurla decides.");
const stored = notebookOf(
  { ...text, source: "Kurla<!-- fact: who --> decides." },
  { ...code, execution_count: 3, outputs: [{ output_type: "stream", name: "stdout", text: "Kurla" }] },
);

it("prepareForLearners strips outputs and fact comments from a lesson", () => {
  const lesson = { ...stored, metadata: { ...stored.metadata, paxoslab: { resultsAfterRun: true } } };
  expect(prepareForLearners(lesson)).toEqual(notebookOf(text, code));
});

it("prepareForLearners makes a stored game playable before its cell has run", () => {
  const data = { "text/plain": "You are Kurla.", "image/png": "…", [gameType]: '{"title":"Tonight"}' };
  const game = { ...code, outputs: [{ output_type: "display_data" as const, data, metadata: {} }] };
  const { metadata } = stored;
  const lesson = { ...notebookOf(game), metadata: { ...metadata, paxoslab: { resultsAfterRun: true } } };
  const [cell] = prepareForLearners(lesson).cells;
  const html = '<div class="paxoslab-player"><script type="application/json">{"title":"Tonight"}</script>';
  expect(cell).toMatchObject({ outputs: [{ data: { "text/html": expect.stringContaining(html) } }] });
  expect(JSON.stringify(cell)).not.toContain("image/png");
});

it("prepareForLearners keeps the outputs of notebooks that are not lessons", () => {
  expect(prepareForLearners(stored)).toEqual(notebookOf(text, stored.cells[1]!));
});
