/** The ways in which students compare ballots without the library. Whether one is right depends on the numbers that it meets. */
const ranks = [
  ...[3, 5, 10, 100, 256, 1_000, 1_024, 10_000, 1e6].map((base) => `round * ${base} + node`),
  "(round << 8) | node",
  "(round << 16) | node",
  "round + node",
  "round * node",
  "round + node / 10",
  "round + node / 1000",
  "Number(`${round}.${node}`)",
  "Number(`${round}${node}`)",
  "`${round}:${node}`",
  "round",
  "node * 1000 + round",
];

const helpers = /\b(compareBallots|highestBallot|isAbove|sameBallot)\b,?/g;

/** The solution with each idiom in place of the library's comparisons. Empty if it compares no ballots. */
export function withIdioms(solution: string): readonly { readonly name: string; readonly text: string }[] {
  const stripped = solution.replace(/^import \{[^}]*\} from "paxoslab\/core";/m, (line) =>
    line.replaceAll(helpers, ""),
  );
  if (stripped === solution) return [];
  return ranks.map((rank) => ({
    name: `ranks a ballot as ${rank}`,
    text: `${stripped}
const rank = ({ round, node }) => ${rank};
const compareBallots = (a, b) => Number(rank(a) > rank(b)) - Number(rank(a) < rank(b));
const sameBallot = (a, b) => compareBallots(a, b) === 0;
const isAbove = (a, b) => b === null || compareBallots(a, b) > 0;
const highestBallot = (a, b) => (a !== null && isAbove(a, b) ? a : b);
`,
  }));
}
