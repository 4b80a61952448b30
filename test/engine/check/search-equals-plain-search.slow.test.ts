import * as fc from "fast-check";
import { afterEach, describe, expect, it, vi } from "vitest";
import { explore, type Eventually, type Model } from "../../../src/engine/check/index.ts";
import { stepKind } from "../../../src/engine/check/engine/step-kind.ts";
import { successorSink } from "../../../src/engine/check/engine/space.ts";
import { Successors } from "../../../src/engine/check/engine/successors.ts";
import { always, moreExamples } from "../../support/always.ts";
import { judgeQuiescent, judgeEventually, type Verdict } from "./plain-search.ts";
import { draft, modelOf, type Draft, type Tiny } from "./tiny-protocols.ts";

/** A plain search takes long in larger models. */
const mostStates = 60;

/** In milliseconds: a million protocols take minutes. */
const timeout = 120_000 + 10_000 * Number(process.env[moreExamples] ?? 1);

/** The wanted mood of node 0, each time when it is due. */
const moodInTheEnd = ({ wanted, due }: Draft): Eventually<Tiny> => ({
  name: "the wanted mood",
  holds: ({ nodes }) => nodes[0]!.state === wanted,
  ...(due >= 0 && { whenever: ({ nodes }) => nodes.at(-1)!.state === due }),
});

const moodAtRest = ({ wanted }: Draft): NonNullable<Model<Tiny>["invariants"]>[number] => ({
  name: "with nothing under way, the wanted mood",
  holds: ({ nodes: [first], inFlight, requestsLeft }) =>
    inFlight.length > 0 || requestsLeft.length > 0 || !first!.isUp || first!.state === wanted,
});

/** What both searches can be asked. */
const questions = {
  "what happens in the end": {
    judge: judgeEventually,
    ask: (drawn: Draft) => ({ eventually: [moodInTheEnd(drawn)] }),
  },
  "an invariant that looks at the messages under way": {
    judge: judgeQuiescent,
    ask: (drawn: Draft) => ({ invariants: [moodAtRest(drawn)] }),
  },
} satisfies Record<
  string,
  {
    readonly judge: (drawn: Draft, most: number) => Verdict | null;
    readonly ask: (drawn: Draft) => Partial<Model<Tiny>>;
  }
>;

/** Both searches give the same verdict, after as many states. @param seen counts the verdicts. */
const bothAgree = (
  { judge, ask }: (typeof questions)[keyof typeof questions],
  seen = { broken: 0, held: 0 },
): fc.Property<[Draft]> =>
  fc.property(draft, (drawn) => {
    const expected = judge(drawn, mostStates);
    if (expected === null) return;
    seen[expected.isBroken ? "broken" : "held"]++;
    const { violation, states } = explore<Tiny>(
      { ...modelOf(drawn), ...ask(drawn) },
      { surroundings: "not watched" },
    );
    expect(violation !== null).toBe(expected.isBroken);
    if (violation === null) expect(states).toBe(expected.states);
    else if (expected.steps !== null) expect(violation.script).toHaveLength(expected.steps);
  });

describe.each(Object.entries(questions))("%s", (_, question) => {
  afterEach(() => vi.restoreAllMocks());

  it(
    "the checker agrees with a plain search on random protocols",
    async () => {
      const seen = { broken: 0, held: 0 };
      const tried = await always(bothAgree(question, seen), 1_000);
      expect(Math.min(seen.broken, seen.held)).toBeGreaterThan(tried / 10);
    },
    timeout,
  );

  it.each([
    ["a message", stepKind.deliver],
    ["a timer", stepKind.timer],
  ])("the comparison fails if the checker sometimes skips %s", async (_, forgotten) => {
    const { expand } = Successors.prototype;
    vi.spyOn(Successors.prototype, "expand").mockImplementation(function (
      this: Successors<Tiny>,
      vector,
      sink,
    ) {
      const forgetful = successorSink((next, length, actionCode, actionId) => {
        if (actionCode !== forgotten || actionId % 3 !== 0) sink.offer(next, length, actionCode, actionId);
      });
      expand.call(this, vector, forgetful);
    });
    const options = { seed: 1998, numRuns: 1_000, endOnFailure: true };
    await expect(fc.assert(bothAgree(question), options)).rejects.toThrow("Property failed");
  });
});
