import { expect, test } from "vitest";
import { sharedSession } from "./session.ts";
import { typed } from "../../support/typed.ts";

const session = sharedSession({ env: typed });

test("the kernel runs TypeScript that imports the package, and later cells see its variables", async () => {
  await session.run(`import { majoritySize } from "paxoslab"; const quorum: number = majoritySize(227);`);
  expect(await session.resultOf("quorum")).toBe("114");
});

test("a type error keeps a cell from running", async () => {
  const { reply, stdout, traceback } = await session.run(`const size: string = 227; console.log(size);`);
  expect([reply.status, stdout]).toEqual(["error", ""]);
  expect(traceback).toContain("TS2322");
});

test("an interrupt stops an endless loop and keeps the variables", async () => {
  await session.run("const nodes = 227;");
  expect((await session.interrupted("for (;;) ready();")).reply).toMatchObject({ ename: "Interrupted" });
  expect(await session.resultOf("nodes")).toBe("227");
});
