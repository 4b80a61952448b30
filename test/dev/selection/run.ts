// npm run test:changed [-- COMMIT]
import { root } from "../../../dev/places.ts";
import { runInstead } from "../../../src/platform/runtime/index.ts";
import { formatCount } from "../../../src/text/index.ts";
import { affectedBy } from "./affected.ts";
import { changedFiles } from "./files.ts";

function readChanges([since, ...others]: readonly string[]): readonly string[] {
  try {
    if (others.length > 0) throw new Error(`Unexpected argument: ${others[0]}`);
    return changedFiles(root, since);
  } catch (error) {
    console.error(
      `${(error as Error).message}\nName the commit to compare with, as in: npm run test:changed -- HEAD`,
    );
    return process.exit(2);
  }
}

const selections = readChanges(process.argv.slice(2)).map((file) => {
  const tests = affectedBy(file);
  console.log(
    `${file}: ${tests === null ? "not in the table, so all slow tests" : formatCount(tests.length, "slow test file")}`,
  );
  return tests;
});
if (selections.length === 0) console.log("Nothing has changed, so only the quick tests run.");

// The first filter selects the quick tests, and a slow test runs because it is named: see ../kinds.ts.
const args = selections.every((tests) => tests !== null)
  ? ["--mode", "solution", ".test.ts", ...new Set(selections.flat())]
  : ["--mode", "all"];
process.exitCode = await runInstead(process.execPath, ["dev/launch.js", "vitest", "run", ...args]);
