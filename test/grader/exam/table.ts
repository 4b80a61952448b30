// Prints the table of bench/README.md for the exam's questions: npm run exams -- [SAMPLE]
import { measures } from "./tricks.ts";

const sample = Number(process.argv[2] ?? 100);
const percent = (share: number) => `${Number((100 * share).toPrecision(2))}%`;
const cpuMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000;

console.log(
  "| question | distinct | CPU ms each | keys that differ | blind guess | another paper's answers | two tricks | best misconception |",
);
console.log("|---|--:|--:|--:|--:|--:|--:|--:|");
for (const [name, measure] of Object.entries(measures)) {
  const start = cpuMs();
  const { distinct, disagreements, blindGuess, copying, tricks, misconceptions } = measure(sample);
  const cells = [
    `\`${name}\``,
    `${distinct} of ${sample}`,
    Math.round((cpuMs() - start) / sample),
    disagreements,
    percent(blindGuess),
    percent(copying),
    Object.values(tricks).map(percent).join(", "),
    percent(Math.max(...Object.values(misconceptions))),
  ];
  console.log(`| ${cells.join(" | ")} |`);
}
