import { expect, test } from "vitest";
import { explore, ModelFault } from "../../../src/engine/check/index.ts";
import { neverDecides, pinger } from "./pinger.ts";

let calls = 0;

const fails = (): never => {
  throw new Error("ouch");
};

test.each<readonly [string, object, string]>([
  ["violation returns true", { violation: () => true }, "must return a string or null; it returned true"],
  [
    "violation returns nothing",
    { violation: () => undefined },
    "must return a string or null; it returned nothing",
  ],
  ["violation throws", { violation: fails }, "fails on the memory"],
  ["observe throws", { observe: fails }, 'fails on {"kind":"start","persisted":null} at node 0: Error: ouch'],
  ["observe forgets to return", { observe: () => undefined }, "must return its memory"],
  ["observe counts its calls", { observe: () => calls++ }, "returned different monitor states"],
  ["observe looks at the clock", { observe: () => Date.now() }, "reads the system clock"],
  [
    "observe changes its memory",
    { initial: [], observe: (memory: number[]) => (memory.push(1), memory) },
    "mutates its memory",
  ],
  [
    "the memory is a Map",
    { initial: new Map() },
    'The memory of "never decides" is part of the state and must be plain data',
  ],
  ["the memory becomes a Set", { observe: () => new Set() }, "but it contains a Set"],
])("a ModelFault names the property whose %s", (_, changes, sentence) => {
  const model = pinger({ properties: [{ ...neverDecides, ...changes }] });
  expect(() => explore(model)).toThrow(ModelFault);
  expect(() => explore(model)).toThrow(sentence);
  expect(() => explore(model)).toThrow("never decides");
});

test("explore rejects a property that keeps state outside its memory", () => {
  let decisions = 0;
  const once = {
    name: "once",
    initial: 0,
    observe: (memory: number, _: number, { kind }: { readonly kind: string }) => {
      if (kind === "decide") decisions++;
      return memory;
    },
    violation: () => (decisions > 1 ? "twice" : null),
  };
  expect(() => explore(pinger({ properties: [once] }))).toThrowErrorMatchingInlineSnapshot(
    `[ModelFault: \`violation\` of "once" returns different results for the same memory 0; it must depend on the memory alone.]`,
  );
});

test.each<readonly [object, string]>([
  [
    { within: { name: "few", message: fails } },
    '`within` ("few") fails on the message "ping" from node 0 to 1',
  ],
  [{ sometimes: [{ name: "seen", event: fails }] }, 'The `sometimes` property "seen" fails on'],
  [{ eventually: [{ name: "done", holds: fails }] }, 'The `eventually` property "done" fails on a state'],
  [{ protocol: { ...pinger().protocol, initial: fails } }, "`initial` of ping, called for node 0, throws"],
  [
    { protocol: { ...pinger().protocol, initial: () => calls++ } },
    "different states for node 0 on different calls",
  ],
])("a ModelFault names the model function that failed: %j", (changes, sentence) => {
  const model = pinger({ crashes: { most: 1 }, ...changes });
  expect(() => explore(model)).toThrow(ModelFault);
  expect(() => explore(model)).toThrow(sentence);
});
