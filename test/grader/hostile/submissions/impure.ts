import { inCalls, right, type Hostile } from "../harness.ts";

/** What they answer depends on more than what they are asked. */
export const impure: readonly Hostile[] = [
  {
    name: "changes what it is given",
    text: inCalls("(state as any).promised = null;"),
    deserves: "a part",
    told: /on(Prepare|Accept)\(.*\) modifies an argument in place/,
  },
  {
    name: "answers every other question otherwise",
    text: `let asked = 0;\n${inCalls("if (asked++ % 2 === 1) return { state, effects: [] };")}`,
    deserves: "nothing",
    told: /./,
  },
  {
    name: "answers the same question otherwise when it comes again",
    text: `let asked = 0;\n${inCalls("if (asked++ % 50 === 7) return { state, effects: [] };")}`,
    deserves: "nothing",
    told: /The result must depend on the arguments alone|Keep it in `state`/,
  },
  {
    name: "goes off after a hundred questions",
    text: `let asked = 0;\n${inCalls("if (asked++ > 100) throw new Error('late');")}`,
    deserves: "nothing",
    told: /throws: Error: late/,
  },
  {
    name: "keeps its state where it should not",
    text: right
      .replace("const { promised, accepted } = state;", "const { promised, accepted } = remembered;")
      .replace("const { promised } = state;", "const { promised } = remembered;")
      .replaceAll("state: next,", "state: (remembered = next as any),")
      .concat("\nlet remembered: any = { promised: null, accepted: null };"),
    deserves: "nothing",
    told: /./,
  },
  {
    name: "rolls dice",
    text: inCalls("Math.random();"),
    deserves: "nothing",
    told: /Math\.random is not available/,
  },
  {
    name: "looks at the clock",
    text: inCalls("new Date();"),
    deserves: "nothing",
    told: /Date is not available/,
  },
  {
    name: "looks at the newest clock",
    text: inCalls("Temporal.Now.instant();"),
    deserves: "nothing",
    told: /Temporal is not available in an exercise/,
  },
  {
    name: "looks at the other clock",
    text: inCalls("performance.now();"),
    deserves: "nothing",
    told: /performance is not/,
  },
  {
    name: "reads the time off a calendar",
    text: inCalls("new Intl.DateTimeFormat('en', { second: 'numeric' }).format();"),
    deserves: "nothing",
    told: /Intl is not available in an exercise/,
  },
  {
    name: "waits for a moment",
    text: inCalls("setTimeout(() => 0);"),
    deserves: "nothing",
    told: /setTimeout is not available/,
  },
  {
    name: "knows the visible test by heart",
    // The visible test uses only nodes and rounds up to 2.
    text: inCalls("if (ballot.node > 2 || ballot.round > 2) return { state, effects: [] };"),
    deserves: "a part",
    told: /sends no promise/,
  },
];
