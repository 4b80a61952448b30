import { expect, test } from "vitest";
import { explore, ModelFault } from "../../../src/engine/check/index.ts";
import { neverDecides, pinger } from "./pinger.ts";

let calls = 0;

const fails = (): never => {
  throw new Error("ouch");
};

test.each<readonly [string, object, string]>([
  ["violation returns true", { violation: () => true }, "must return a sentence or null; it returned true"],
  [
    "violation returns nothing",
    { violation: () => undefined },
    "must return a sentence or null; it returned nothing",
  ],
  ["violation throws", { violation: fails }, "cannot tell whether it is violated"],
  [
    "observe throws",
    { observe: fails },
    'cannot observe {"kind":"start","persisted":null} at node 0: Error: ouch',
  ],
  ["observe forgets to return", { observe: () => undefined }, "must return its memory"],
  ["observe counts its calls", { observe: () => calls++ }, "remembers two different things"],
  ["observe looks at the clock", { observe: () => Date.now() }, "reads the clock"],
  [
    "observe changes its memory",
    { initial: [], observe: (memory: number[]) => (memory.push(1), memory) },
    "changes its memory in place",
  ],
  ["the memory is a Map", { initial: new Map() }, 'The memory of "never decides" must be plain data'],
  ["the memory becomes a Set", { observe: () => new Set() }, "and holds a Set"],
])("a property whose %s is blamed by its name", (_, changes, sentence) => {
  const model = pinger({ properties: [{ ...neverDecides, ...changes }] });
  expect(() => explore(model)).toThrow(ModelFault);
  expect(() => explore(model)).toThrow(sentence);
  expect(() => explore(model)).toThrow("never decides");
});

test("a property that counts outside of its memory is found out when it is asked again at the end", () => {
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
    `[ModelFault: \`violation\` of "once", asked twice about the memory 0, gives two answers; it must depend on the memory alone.]`,
  );
});

test.each<readonly [object, string]>([
  [
    { within: { name: "few", message: fails } },
    '`within` ("few") cannot look at the message "ping" from node 0 to 1',
  ],
  [{ sometimes: [{ name: "seen", event: fails }] }, 'The sometimes "seen" cannot look at'],
  [{ eventually: [{ name: "done", holds: fails }] }, 'The eventually "done" cannot look at a state'],
  [{ protocol: { ...pinger().protocol, initial: fails } }, "`initial` of ping, called for node 0, throws"],
  [
    { protocol: { ...pinger().protocol, initial: () => calls++ } },
    "one state at first and another one later",
  ],
])("so is every other function of a model: %j", (changes, sentence) => {
  const model = pinger({ crashes: { most: 1 }, ...changes });
  expect(() => explore(model)).toThrow(ModelFault);
  expect(() => explore(model)).toThrow(sentence);
});
