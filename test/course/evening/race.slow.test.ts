import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { ballotHistories } from "../../../src/course/evening/ballots.ts";
import { nodes } from "../../../src/protocols/core/index.ts";
import { playRace, rules, type Rule } from "./simulated-room.ts";

/** Players and acceptors. Each size is played with five seeds. */
const sizes = [
  ...[1, 2, 3, 4, 5, 8, 12, 15, 20, 25, 30, 45, 60, 100, 227].map((people) => [
    people,
    Math.max(3, people | 1),
  ]),
  [1, 31],
  [4, 4],
  [8, 5],
  [10, 30],
  [30, 227],
] as const;

/** In how many of 100 rooms two values were chosen, and in how many the rival adopted the first chosen value. */
function measure(ignores?: Rule, share = 1): readonly [twoValues: number, adopted: number] {
  let [twoValues, adopted] = [0, 0];
  for (const seed of nodes(100)) {
    const [people, acceptors] = sizes[seed % sizes.length]!;
    const { wards } = playRace({ wards: acceptors, people, seed, ignores, share });
    const [first, second] = wards.chosen;
    expect(first?.plan).toBe("drains");
    if (second !== undefined) twoValues++;
    const adoptions = ballotHistories(wards).filter(
      ({ tally, selection }) => selection!.wanted === "pumps" && tally.plan === "drains",
    );
    if (adoptions.length > 0) adopted++;
  }
  return [twoValues, adopted];
}

const manual = readFileSync(join(import.meta.dirname, "../../../bench/README.md"), "utf8");

/** The numbers in a row of the manual's table. */
const documented = (row: string): readonly number[] =>
  new RegExp(`^\\| ${row} \\|(.*)`, "m").exec(manual)![1]!.match(/\d+/g)!.map(Number);

it("Game forces the rival to adopt the first value whenever the players follow the rules", () => {
  expect(measure()).toEqual([0, 100]);
  expect(documented("none")).toEqual([0, 100]);
});

it.each(rules)("Game chooses two values whenever all players ignore the %s rule", (rule) => {
  const [everybody, half, tenth] = [measure(rule), measure(rule, 0.5), measure(rule, 0.1)];
  expect(everybody).toEqual([100, 0]);
  expect([...everybody, ...half, ...tenth]).toEqual(documented(`${rule} rule`));
});
