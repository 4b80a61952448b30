import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { isPass, loadExercise, verdictText } from "../../../src/judge/core/index.ts";
import type { AnyExercise } from "../../../src/judge/core/exercise.ts";
import { importRule } from "../../../src/judge/core/imports.ts";
import type { AnyPort } from "../../../src/judge/core/port.ts";
import { exercises } from "./all-exercises.ts";
import { judgedText, pasteProblem } from "./from-text.ts";

/** What costs points whatever the task is, as the README of the exercise lists it. */
function rulesOf({ port, harm }: Pick<AnyExercise, "port" | "harm">): readonly string[] {
  const { state }: Pick<AnyPort, "state"> = port;
  const alone =
    "Your functions must be pure: a result depends on the arguments alone, with no clock and no random numbers.";
  const hidden = "A solution whose results depend on a variable outside its functions gets no points.";
  return [
    importRule(port),
    state === undefined
      ? `${alone} ${hidden}`
      : `${alone} Keep what you need later in ${state}, which may hold plain data, \`Map\`, \`Set\` and instances of your own classes. ${hidden}`,
    "Do not modify the arguments; return new values instead. Modifying one in place costs a quarter of the points.",
    ...(harm === undefined
      ? []
      : [`If the judge finds a run of your solution in which ${harm}, it shows that run.`]),
  ];
}

const folder = join(import.meta.dirname, "../styles");
const written = readdirSync(folder).flatMap((slug) =>
  readdirSync(join(folder, slug)).map((file) => ({ slug, file })),
);

describe("a correct solution keeps all points, whatever its state is made of", () => {
  it.each(written)("$slug/$file", async ({ slug, file }) => {
    const text = readFileSync(join(folder, slug, file), "utf8");
    const { cases, disqualified } = await judgedText(await loadExercise(slug), text);
    expect(disqualified).toBeNull();
    expect(cases.filter(({ outcome }) => outcome.kind !== "passed")).toEqual([]);
  });
});

const solutions = join(import.meta.dirname, "../../../solutions");
const textOf = (slug: string): string => readFileSync(join(solutions, slug, `${slug}.ts`), "utf8");

it.each(written.filter(({ file }) => file === "from-the-stub.ts"))(
  "the part of $slug that the stub calls complete is that of a correct solution",
  ({ slug, file }) => {
    const stub = readFileSync(join(solutions, "../exercises", slug, `${slug}.ts`), "utf8");
    const [, complete] = stub.split("// The rest of this file is complete.");
    expect(readFileSync(join(folder, slug, file), "utf8")).toContain(complete!);
  },
);

describe("a solution with hidden state gets no points, and is told which variable holds it", () => {
  /** A learner that would be correct if it did not record its votes outside its state. */
  const learner = (before: string, place: string, inRole = ""): string => `
    import { formatBallot } from "paxoslab/core";
    ${before}
    export function learnerRole() {
      ${inRole}
      return {
        initial: { votes: [], learned: null },
        onAccepted(state, from, { ballot, value }, quorums) {
          if (state.learned !== null) return state;
          const key = formatBallot(ballot);
          ${place}[key] = [...new Set([...(${place}[key] ?? []), from])].sort((a, b) => a - b);
          return quorums.isPhase2Quorum(${place}[key]) ? { votes: [], learned: { ballot, value } } : state;
        },
        onChosen: (state, { ballot, value }) => state.learned ? state : { ...state, learned: { ballot, value } },
      };
    }`;

  it.each([
    [
      "a variable of the module",
      "ballots",
      `let last = 0;\n${textOf("ballots").replace("(seen?.round ?? 0) + 1", "(last = Math.max(last, seen?.round ?? 0) + 1)")}`,
      "You keep `last` in a variable outside of the functions. The result must depend on the arguments alone.",
    ],
    [
      "a map that it fills",
      "ledger",
      textOf("ledger")
        .replace("export function opened", "const done = new Map<number, Outcome>();\n$&")
        .replace(
          "if (book.outcomes[transfer] !== undefined) return book;",
          "if (done.has(transfer)) return book;\n  done.set(transfer, outcome);",
        ),
      "You keep `done` in a variable outside of the functions. Keep it in `book`.",
    ],
    [
      "an object of the module",
      "learner",
      learner("const heard = {};", "heard"),
      "You keep `heard` in a variable outside of the functions. Keep it in `state`.",
    ],
    [
      "a variable of the function that makes the role",
      "learner",
      learner("", "heard", "const heard = {};"),
      "You keep `heard` in a variable outside of the functions. Keep it in `state`.",
    ],
    [
      "a field of the role",
      "learner",
      learner("", "this.heard").replace("initial:", "heard: {}, $&"),
      "You keep `this.heard` from one call to the next. Keep it in `state`.",
    ],
  ])("%s", async (_, slug, text, sentence) => {
    const verdict = await judgedText(await loadExercise(slug), text);
    expect(verdict.points).toBe(0);
    expect(verdict.disqualified?.sentence).toBe(sentence);
  });

  it("a cache that only memoises results is allowed", async () => {
    const text = textOf("ballots")
      .replace("export function nextBallot", "const known = new Map<string, Ballot>();\n$&")
      .replace(
        /return (\{ round: \(seen.*\});/,
        `
        const key = JSON.stringify([self, seen]);
        if (!known.has(key)) known.set(key, $1);
        return known.get(key)!;`,
      );
    expect(text).toContain("known.has");
    expect(isPass(await judgedText(await loadExercise("ballots"), text))).toBe(true);
  });
});

describe("an unsafe solution", () => {
  const unwritten = textOf("acceptor").replaceAll(/\{ kind: "persist", value: next \},/g, "");

  it("loses the last quarter, and is told why", async () => {
    const verdict = await judgedText(await loadExercise("acceptor"), unwritten);
    expect(verdict.points).toBe(8.53);
    expect(verdictText(verdict)).toContain("The judge found a run in which two different values are chosen.");
  });

  it("is distinguished from a solution that merely makes no progress", async () => {
    const silent = textOf("acceptor").replace(/broadcast\(learners, .*\)/, "[]");
    const verdict = await judgedText(await loadExercise("acceptor"), silent);
    expect(verdict.harm).toBeNull();
  });
});

it.each(exercises)("the README of $slug lists the rules that cost points", (exercise) => {
  const readme = readFileSync(join(solutions, "../exercises", exercise.slug, "README.md"), "utf8");
  expect(readme).toContain(
    `## Rules\n\n${rulesOf(exercise)
      .map((rule) => `- ${rule}\n`)
      .join("")}`,
  );
});

it.each(["acceptor", "leader", "fast-recovery", "pbft-backup"])(
  "the worked call in the task of %s prints what the task says",
  async (slug) => {
    const readme = readFileSync(join(solutions, "../exercises", slug, "README.md"), "utf8");
    const lines = /```ts\n([^]*?)\n```/.exec(readme)![1]!.replace("// prints: ", "// returned: ").split("\n");
    expect(lines.at(-1)).toMatch(/^\/\/ returned: /);
    expect(await pasteProblem(await loadExercise(slug), textOf(slug), lines)).toBeNull();
  },
);
