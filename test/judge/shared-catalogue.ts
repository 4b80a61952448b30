import { afterAll, expect } from "vitest";
import { catalogue } from "../../src/judge/core/catalogue.ts";

// Unit tests share a process. An exercise that one file adds would fail another file, but only in some orders.
afterAll(() => {
  const added = catalogue.filter(({ packed }) => packed !== undefined).map(({ slug }) => slug);
  expect(added, "A file that adds exercises belongs in `ownCatalogue` of vitest.config.ts").toEqual([]);
});
