import type { Game } from "../../src/course/evening/evening.ts";

/** What happened in an evening, without any wording: who voted for what, and how many steps each ward took. */
export const outcomeOf = ({ wards: { tallies, steps, names } }: Game) => ({
  votes: Array.from(tallies.values(), ({ ballot, plan, voters }) => [
    ballot.round,
    ballot.node,
    plan,
    ...voters,
  ]),
  steps: names.map((_, ward) => steps.filter(({ node }) => node === ward).length),
});
