import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { generatedPages } from "./pages.ts";

it.each(generatedPages)(
  "the page $name of docs/reference is up to date (`npm run api` rewrites it)",
  async ({ file, text }) => {
    expect(readFileSync(file, "utf8")).toBe(await text());
  },
);
