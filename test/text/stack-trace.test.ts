import { expect, it } from "vitest";
import { frameLocations } from "../../src/text/index.ts";

it.each([
  "cell:7",
  "file:///home/Zo%C3%AB's%20course%20(1)/lib.ts?v=2",
  "/home/Zoë's course [2] (1)/lib.cjs",
  "/backup (12:30:45)/meet at /lib.cjs",
  String.raw`C:\Program Files (x86)\lib.cjs`,
  String.raw`\\server\share (old)\lib.cjs`,
])("frameLocations finds %s in every kind of frame", (script) => {
  const frames = [
    `${script}:7:9`,
    `async ${script}:7:9`,
    `count (${script}:7:9)`,
    `async Object.count (fast) [as tally] (${script}:7:9)`,
    `eval (eval at count (${script}:7:9), <anonymous>:1:1)`,
  ];
  const stack = frames.map((frame) => `    at ${frame}`).join("\n");
  expect(frameLocations(stack)).toEqual(frames.map(() => ({ script, line: 7, column: 9 })));
});

it("frameLocations ignores the message, built-in functions and Node's modules", () => {
  const stack = `Error: no quorum (/votes.txt:1:2)
    at Array.map (<anonymous>)
    at run (node:internal/modules/esm/module_job:343:25)`;
  expect(frameLocations(stack)).toEqual([]);
});
