import * as fc from "fast-check";
import murmurhash from "murmurhash";
import { configure } from "safe-stable-stringify";
import { expect, it } from "vitest";
import { digestOf, signatures } from "../../../src/protocols/byzantine/index.ts";
import { hashOf } from "../../../src/protocols/byzantine/signatures.ts";
import { always } from "../../support/always.ts";

const sortedJson = configure({ deterministic: true }) as (data: unknown) => string;

it("hashOf equals the MurmurHash3 of the JSON with sorted keys", async () => {
  const data = fc.jsonValue({ stringUnit: "binary" });
  await always(
    fc.property(data, fc.nat(), (value, seed) => {
      const bytes = new TextEncoder().encode(sortedJson(value));
      expect(hashOf(value, seed)).toBe(murmurhash.v3(bytes, seed));
    }),
  );
});

it("hashOf equals MurmurHash3 for long data", () => {
  const long = { command: "x".repeat(10_000), view: 1 };
  expect(hashOf(long, 7)).toBe(murmurhash.v3(new TextEncoder().encode(JSON.stringify(long)), 7));
});

it("digestOf ignores field order and undefined fields", () => {
  expect(digestOf({ view: 1, batch: [], seal: undefined })).toBe(digestOf({ batch: [], view: 1 }));
  expect(digestOf([])).toBe("84ff377c");
});

it("isGenuine rejects a signature for another author or content", () => {
  const vote = { kind: "vote", view: 1 };
  const seal = signatures.seal("Ann", vote);
  expect(signatures.isGenuine("Ann", { ...vote }, seal)).toBe(true);
  expect(signatures.isGenuine("Ben", vote, seal)).toBe(false);
  expect(signatures.isGenuine("Ann", { ...vote, view: 2 }, seal)).toBe(false);
});
