import { afterAll, afterEach, expect } from "vitest";
import { catalogue, setScale } from "../../src/judge/core/catalogue.ts";

// Unit tests share a process. An exercise that one file adds would fail another file, but only in some orders.
afterAll(() => {
  const added = catalogue.filter(({ packed }) => packed !== undefined).map(({ slug }) => slug);
  expect(added, "A file that adds exercises belongs in `ownCatalogue` of vitest.config.ts").toEqual([]);
});

// A course that one test has loaded must not change the points in the next.
afterEach(() => {
  for (const { slug } of catalogue) setScale(slug, undefined);
});
