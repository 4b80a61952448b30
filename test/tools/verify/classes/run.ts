// Compares the product with the reference for one seed, or for a range of seeds:
//
//   node dev/launch.js test/tools/verify/classes/run.ts FIRST [LAST]
import { tally } from "./compare.ts";

const [first = NaN, last = first] = process.argv.slice(2).map(Number);
if (!Number.isInteger(first) || !Number.isInteger(last) || last < first) {
  throw new RangeError("Give a seed, or the first and the last seed of a range.");
}
const { counts, failures } = await tally(
  Array.from({ length: last - first + 1 }, (_, index) => first + index),
);
for (const failure of failures) console.log(`${failure}\n`);
console.table(counts);
process.exitCode = failures.length === 0 ? 0 : 1;
