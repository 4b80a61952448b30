import * as fc from "fast-check";
import murmurhash from "murmurhash";
import { configure } from "safe-stable-stringify";
import { expect, it } from "vitest";
import { digestOf, signatures } from "../../../src/protocols/byzantine/index.ts";
import { hashOf } from "../../../src/protocols/byzantine/signatures.ts";
import { always } from "../../always.ts";

const sortedJson = configure({ deterministic: true }) as (data: unknown) => string;

it("the hash of data is that of its JSON with sorted keys", () => {
  const data = fc.jsonValue({ stringUnit: "binary" });
  always(
    fc.property(data, fc.nat(), (value, seed) => {
      const bytes = new TextEncoder().encode(sortedJson(value));
      expect(hashOf(value, seed)).toBe(murmurhash.v3(bytes, seed));
    }),
  );
});

it("long data has a hash of its own too", () => {
  const long = { command: "x".repeat(10_000), view: 1 };
  expect(hashOf(long, 7)).toBe(murmurhash.v3(new TextEncoder().encode(JSON.stringify(long)), 7));
});

it("the order of fields and fields without a value do not count", () => {
  expect(digestOf({ view: 1, batch: [], seal: undefined })).toBe(digestOf({ batch: [], view: 1 }));
  expect(digestOf([])).toBe("84ff377c");
});

it("a seal fits one author and one content", () => {
  const vote = { kind: "vote", view: 1 };
  const seal = signatures.seal("Ann", vote);
  expect(signatures.isGenuine("Ann", { ...vote }, seal)).toBe(true);
  expect(signatures.isGenuine("Ben", vote, seal)).toBe(false);
  expect(signatures.isGenuine("Ann", { ...vote, view: 2 }, seal)).toBe(false);
});
