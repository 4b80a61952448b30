import { expect, it } from "vitest";
import { written } from "../lessons/lessons.ts";
import { blocksIn } from "./guide.ts";

const { cells } = written.find(({ slug }) => slug === "02-single-decree")!.notebook;

it("the README quotes the listing of lesson 02", () => {
  const [diff] = blocksIn("README.md", "diff");
  expect(cells.find(({ id }) => id === "listing")!.source).toContain(
    diff!.replaceAll(/^[- ]/gm, "").trimEnd(),
  );
});

// The lesson's own test compares this stored output with a run.
it("the README quotes the checker's answer to the line that it strikes", () => {
  const cell = cells.find(({ id }) => id === "listing-strikes")!;
  const [output] = cell.cell_type === "code" ? cell.outputs : [];
  const answer = output && "data" in output ? String(output.data["text/plain"]) : "";
  const [, struck] = /^- (\w):/m.exec(blocksIn("README.md", "diff")[0]!)!;
  expect(answer).toContain(`Without line ${struck}:`);
  for (const part of blocksIn("README.md", "text")[0]!.split("…")) expect(answer).toContain(part.trim());
});
