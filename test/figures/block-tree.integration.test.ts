import { expect, it } from "vitest";
import { blockTree } from "../../src/figures/index.ts";
import { twoBranches } from "../../src/course/scenarios/index.ts";
import { texts } from "./support/svg.ts";

const { run } = twoBranches.run();

it("blockTree describes each block's parent, votes, locks and execution", () => {
  expect(blockTree(run, { title: "Two branches" }).text).toMatchInlineSnapshot(`
    "Two branches
    Block 1 (drains): extends genesis; with a certificate; locked: Andheri; executed by Kurla.
    Block 2: extends block 1; with a certificate; locked: Kurla.
    Block 3: extends block 2; with a certificate.
    Block 4: extends block 3; with 1 vote and no certificate.
    Block 5 (pumps): extends genesis; with 1 vote and no certificate."
  `);
});

it("blockTree colours each branch differently from the others and from the trunk", () => {
  const { svg } = blockTree(run);
  const colourOf = (block: string): string | undefined =>
    new RegExp(`class="m block (\\w+)"><title>${block}\\b`).exec(svg)?.[1];
  expect(["Genesis", "Block 1", "Block 4", "Block 5"].map(colourOf)).toEqual([
    "trunk",
    "branch0",
    "branch0",
    "branch1",
  ]);
  expect(texts(svg, "what")).toEqual(["genesis", "block 1", "block 2", "block 3", "block 4", "block 5"]);
});

it("blockTree omits the blocks after the view `to`", () => {
  expect(texts(blockTree(run, { to: 2 }).svg, "what")).toEqual(["genesis", "block 1", "block 2"]);
});
