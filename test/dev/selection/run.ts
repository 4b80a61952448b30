// npm run test:changed [-- COMMIT]
import { root } from "../../../dev/places.ts";
import { formatCount } from "../../../src/text/index.ts";
import { affectedBy, partOf } from "./affected.ts";
import { changedFiles } from "./files.ts";
import { runTests } from "./vitest.ts";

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

const changed = readChanges(process.argv.slice(2));
const affected = changed.map(affectedBy);
const parts = [...new Set(affected.flatMap((one) => one.parts))];
const tests = [...new Set(affected.flatMap((one) => one.tests))].filter(
  (test) => !parts.includes(partOf(test)!),
);

for (const [part, files] of Map.groupBy(changed, partOf))
  console.log(
    `Changed in ${part ?? "what all parts share"}: ${files[0]}${files.length > 1 ? ` and ${files.length - 1} more` : ""}`,
  );

if (parts.length + tests.length === 0)
  console.log("Nothing has changed that a quick or slow test depends on.");
else {
  console.log(`Testing ${[...parts, formatCount(tests.length, "single file")].join(", ")}.`);
  process.exitCode = await runTests({ parts, tests });
}
