import { expect, test } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { modelOf, timer } from "./sketch.ts";

const appending = modelOf(1, {}, ({ ids = [] }) => [{ ids: [...ids, 0] }, timer]);

test("a search that follows a list that grows forever ends, and names the list", () => {
  const { ended, growth } = explore(appending);
  expect(ended).toBe("depth limit");
  expect(growth).toContain("`ids.length` of node 0 keeps growing");
});

test("an explicit limit lets it go further", () => {
  expect(explore(appending, { depth: 5_100 }).depth).toBe(5_100);
});

test("a long path of small states is followed to its end", () => {
  const counting = modelOf(1, {}, ({ n = 0 }) => [{ n: Math.min(n + 1, 6_000) }, timer]);
  expect(explore(counting)).toMatchObject({ ended: "exhausted", states: 6_000 });
});
