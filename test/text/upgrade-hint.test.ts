import { expect, test } from "vitest";
import { upgradeHint, withUpgradeHint } from "../../src/text/index.ts";

test.each([
  ['The module "paxoslab/sim" does not provide an export named "tell".', ""],
  ['The module "paxoslab" does not provide an export named "nodez". Did you mean "nodes"?', ""],
  ["The requested module 'paxoslab/sim' does not provide an export named 'tell'", "."],
])("withUpgradeHint adds the hint to: %s", (message, fullStop) => {
  expect(withUpgradeHint(message)).toBe(`${message}${fullStop} ${upgradeHint}`);
});

test.each(["node:fs", "paxoslab-extras", "./paxoslab/own.ts"])(
  "withUpgradeHint leaves a message about %s alone",
  (module) => {
    const message = `The module "${module}" does not provide an export named "tell".`;
    expect(withUpgradeHint(message)).toBe(message);
  },
);

test("withUpgradeHint adds the hint once to an error that passes through nested imports", () => {
  const message = 'The module "paxoslab/sim" does not provide an export named "tell".';
  expect(withUpgradeHint(withUpgradeHint(message))).toBe(`${message} ${upgradeHint}`);
});
