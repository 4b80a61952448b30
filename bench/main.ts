// `npm run bench` runs all benchmarks; `npm run bench -- sim queue` only the named ones.
import { benchmarks } from "./benchmarks.ts";

const known = Object.keys(benchmarks);
const asked = process.argv.slice(2);
const unknown = asked.filter((name) => !known.includes(name));

if (unknown.length > 0) {
  console.error(`There is no benchmark called ${unknown.join(", ")}; there are ${known.join(", ")}.`);
  process.exitCode = 2;
} else {
  for (const name of known.filter((name) => asked.length === 0 || asked.includes(name))) {
    console.log(`\n${name}`);
    await benchmarks[name]!();
  }
}
