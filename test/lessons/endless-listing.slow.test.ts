import { expect, test } from "vitest";
import { outputsAfter, thrown } from "./editable-cell.ts";
import { written } from "./lessons.ts";

/** Each row puts an endless loop at the start of a function, and names a cell that simulates it. */
test.each([
  ["00-welcome", "rumour-rules", "step", "simulate-once"],
  ["02-single-decree", "value-to-propose", "valueToPropose", "value-to-propose-run"],
  ["05b-multi-paxos-in-code", "listing", "onAccept", "minimal-run"],
  ["10-relatives", "raft-replication", "onAppendEntries", "raft-run"],
  ["11b-ledgers-and-chains", "megastore-code", "mayAcknowledge", "megastore-run"],
])("in %s, an endless loop in %s (%s) ends the cell %s with an error", async (slug, id, name, example) => {
  const { notebook } = written.find((lesson) => lesson.slug === slug)!;
  const { source } = notebook.cells.find((cell) => cell.id === id)!;
  const [head] = new RegExp(`^(?:function|const| ) ${name}\\b.*?\\{$`, "ms").exec(source)!;
  const cell = { id, replace: head, solution: head, judgedBy: [example] };
  const [endless, repaired] = await outputsAfter(
    [`${head} for (;;);`, head].map((code) => ({ cell, code })),
    { notebook, cells: [cell] },
  );
  expect(endless).toMatch(/ModelFault: Node \d failed .*: `step` never ends.*\nIts state was \{/);
  expect(repaired).not.toContain(thrown);
});
