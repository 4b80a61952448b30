import { describe, expect, test } from "vitest";
import { explore } from "../../../src/engine/check/index.ts";
import { partOfModel, unknownKeysIn } from "../../../src/engine/check/schema.ts";
import { neverDecides, pinger } from "./pinger.ts";

describe("model validation", () => {
  test.each([
    [{ crash: { most: 1 } }, "unknown key `crash`; did you mean `crashes`?"],
    [
      { crash: 1, propertys: [] },
      "unknown key `crash`; did you mean `crashes`? unknown key `propertys`; did you mean",
    ],
    [
      { crashes: { max: 1 } },
      "`crashes`: `most` is missing. `crashes`: unknown key `max`; expected one of `most`, `disk`",
    ],
    [{ crashes: 1 }, "`crashes`: must be an object; got 1."],
    [{ crashes: { most: "1" } }, '`crashes.most`: must be a number; got "1".'],
    [{ network: { kind: "unorderd" } }, "`network.kind`: unknown kind `unorderd`; did you mean `unordered`?"],
    [{ network: { kind: "fifo", los: 1 } }, "`network`: unknown key `los`; did you mean `loss`?"],
    [{ timers: "of" }, "`timers`: unknown word `of`; did you mean `off`?"],
    [{ requestOrder: "list" }, "`requestOrder`: unknown order `list`; did you mean `listed`?"],
    [{ requests: [{ node: 0, reqest: "go" }] }, "unknown key `reqest`; did you mean `request`?"],
    [
      { within: { name: "few", mesage: () => true } },
      "`within`: unknown key `mesage`; did you mean `message`?",
    ],
    [
      { sometimes: [{ name: "happens" }] },
      'The `sometimes` property "happens" needs exactly one of `event` and `state`.',
    ],
    [{ properties: neverDecides }, "`properties`: must be a list"],
    [
      { properties: [{ ...neverDecides, watches: ["decided"] }] },
      '`watches` of "never decides": unknown event `decided`; did you mean `decide`?',
    ],
  ])("rejects %j", (changes, sentence) => {
    expect(() => explore(pinger(changes))).toThrow(RangeError);
    expect(() => explore(pinger(changes))).toThrow(sentence);
  });

  test("allows extra keys that do not resemble known ones", () => {
    expect(explore(pinger({ correct: [0, 1], request: "go" })).ended).toBe("exhausted");
  });

  test("suggests the right key for a misspelt limit", () => {
    expect(() => explore(pinger(), { state: 5 } as object)).toThrow(
      "unknown key `state`; did you mean `states`?",
    );
  });
});

describe("partOfModel", () => {
  const own = pinger();

  test("ignores unrelated exports", () => {
    const module = { ...own, quorum: () => 2 };
    expect(partOfModel(module, "export")).toEqual(own);
    expect(unknownKeysIn(module)).toEqual(["quorum"]);
  });

  test("rejects an export that looks like a misspelt model key", () => {
    expect(() => partOfModel({ ...own, property: neverDecides }, "export")).toThrow(
      "unknown export `property`; did you mean `properties`?",
    );
  });
});
