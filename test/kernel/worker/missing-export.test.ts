import { expect, it } from "vitest";
import { similarTo } from "../../../src/kernel/worker/missing-export.ts";

it.each([
  ["wrods", "words"],
  ["word", "words"],
  ["Words", "words"],
  ["ruond", "round"],
  ["averagePrize", "averagePrice"],
  ["xy", undefined],
  ["other", undefined],
])("for the name %s, similarTo suggests %s", (name, similar) => {
  expect(similarTo(name, ["x", "words", "round", "averagePrice"])).toBe(similar);
});
