import { readFileSync } from "node:fs";
import { deserialize } from "node:v8";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { explorer, type SavedSearch } from "../../src/engine/check/index.ts";
import { tokens } from "../engine/check/tokens.ts";
import { oneScreen } from "../engine/mutants/plain/one-screen.ts";

const searchesIn = (name: string) =>
  deserialize(
    gunzipSync(readFileSync(new URL(`stored/${name}.searches.gz`, import.meta.url))),
  ) as SavedSearch[];
const searches = searchesIn("paxos");
const ballotsBelow = (limit: number, name: string) => ({
  within: { name, state: ({ lastTried }: { lastTried: number }) => lastTried < limit },
});

test.each([
  ["finished", 0, ballotsBelow(6, "one round"), 3_789],
  ["gave up", 1, ballotsBelow(9, "two rounds"), 31_329],
  ["did not run", 2, { invariants: [] }, 31_329],
])(
  "a search that f1643c5e saved resumes with that release's count if its dead-message analysis %s",
  (_, nth, changes, states) => {
    const search = explorer({ ...oneScreen, crashes: { most: 0 }, ...changes }, {}, searches[nth]);
    while (search.advance(10_000));
    expect(search.report()).toMatchObject({ ended: "exhausted", states });
  },
);

test("a search that 28cd3314 saved without crashes during first starts says so, and starts again", () => {
  const [saved] = searchesIn("tokens");
  const search = explorer(tokens(1), {}, saved);
  while (search.advance(100));
  expect(search.report()).toMatchObject({
    ended: "violation",
    warning: expect.stringContaining("did not cover crashes during a node's first start"),
  });
  expect(() => explorer(tokens(2), {}, saved)).toThrow("of the model has changed");
});
