import type { CourseExercise } from "paxoslab/study";
import * as solution from "./solution.ts";

export default {
  title: "Tickets",
  solution,
  cases: [
    {
      name: "goes on above the highest ticket",
      points: 2,
      why: "Otherwise two customers could hold the same ticket.",
      run({ nextTicket }, random) {
        const drawn = random.shuffle([1, 2, random.integer(4, 99)]);
        const [next, wanted] = [nextTicket(drawn), Math.max(...drawn) + 1];
        return next === wanted ? null : `After ${drawn.join(", ")} comes ${wanted}, not ${next}.`;
      },
    },
    {
      name: "begins with 1",
      points: 1,
      needs: ["goes on above the highest ticket"], // `return 1` would pass this check too.
      why: "The display at the counter begins with 1.",
      run: ({ nextTicket }) => (nextTicket([]) === 1 ? null : `The first ticket is ${nextTicket([])}.`),
    },
  ],
  wrong: {
    "counts the tickets": { nextTicket: (drawn) => drawn.length + 1 },
    "begins with 0": { nextTicket: (drawn) => (drawn.length === 0 ? 0 : solution.nextTicket(drawn)) },
  },
} satisfies CourseExercise<typeof solution>;
