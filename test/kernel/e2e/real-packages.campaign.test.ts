import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { newSession, ownPackages, sharedSession } from "./session.ts";
import { chartExamples } from "./chart-examples.ts";

// With the packages of public notebooks, from npm's registry.
const store = mkdtempSync(join(tmpdir(), "imports-"));
afterAll(() => rmSync(store, { recursive: true }));
const { run, write } = sharedSession({ env: { PAXOSLAB_KERNEL_IMPORTS: store } });

it("%npm installs the binary of nodejs-polars, which fits the kernel's Node", async () => {
  await write(ownPackages);
  expect((await run("%npm install nodejs-polars arquero vega-lite-api")).error).toBeUndefined();
  const { result, error } = await run(`import pl from "nodejs-polars"; pl.DataFrame({ a: [1, 2] }).height`);
  expect([error, result]).toEqual([undefined, "2"]);
});

it("Arquero tables display as text, and vega-lite-api charts as Vega-Lite", async () => {
  const { result } = await run(`import * as aq from "arquero"; aq.table({ k: ["x", "y"], v: [1, 2] })`);
  expect(result).toBe("   k  v\n0  x  1\n1  y  2");
  const { messages } = await run(`import * as vl from "vega-lite-api"; vl.markBar().data([{ a: 1 }])`);
  const shown = messages.find(({ header }) => header.msg_type === "execute_result");
  expect(Object.keys(shown?.content["data"] ?? {})).toContain("application/vnd.vegalite.v5+json");
});

it("npm:react and npm:react-dom share one React instance, also with JSX", async () => {
  const { result, error } = await run(`
    import * as React from "npm:react@18";
    import { renderToString } from "npm:react-dom@18/server";
    function Count() { const [count] = React.useState(5); return <b>{count}</b>; }
    renderToString(<Count />)`);
  expect([error, result]).toEqual([undefined, "'<b>5</b>'"]);
});

it.each(chartExamples.filter((code) => code.startsWith("%npm")))(
  "the manual's example draws in a folder without packages: %s",
  async (code) => {
    const session = await newSession();
    await session.write(ownPackages);
    const { shown, error } = await session.run(code);
    expect(error).toBeUndefined();
    expect(shown.at(-1)?.[1]["image/svg+xml"]).toMatch(/<(?:rect|circle)\b/);
  },
);
