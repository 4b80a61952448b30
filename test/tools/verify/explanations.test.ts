import { describe, expect, it } from "vitest";
import { exampleRuns, resultText, verify, walk } from "../../../src/tools/verify/index.ts";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { broadcast, type Protocol } from "../../../src/protocols/core/index.ts";
import { neverDecides, pinger } from "../../engine/check/pinger.ts";

describe("a step that throws is reported with the run that leads to it", () => {
  const model = pinger({}, () => {
    throw new Error("no pong");
  });

  it.each([
    ["a search", async () => verify(model)],
    ["random walks", async () => walk(model)],
    ["typical runs", async () => exampleRuns(model)],
  ])("by %s", async (_, check) => {
    await expect(check()).rejects.toMatchObject({
      name: "StepFault",
      script: [{ kind: "request" }, { kind: "deliver" }],
      message: expect.stringMatching(
        /no pong\n\n.*\n1\. A client asks node 0.*\n2\. node 1 receives “ping” from node 0\.$/,
      ),
    });
  });
});

describe("message duplication", () => {
  const countsPings = (state: { count: number }): unknown => ({
    state: { count: state.count + 1 },
    effects: state.count === 0 ? [] : [{ kind: "decide", decision: "two pings" }],
  });

  it("is marked in a counterexample where the second copy arrives", async () => {
    const network = { kind: "unordered", duplication: 1 };
    const { counterexample } = await verify(pinger({ properties: [neverDecides], network }, countsPings));
    expect(counterexample!.story.map(({ text }) => text.startsWith("Duplicate: "))).toEqual([
      false,
      false,
      true,
    ]);
  });

  it("is ruled out explicitly by a verdict that assumes there is none", async () => {
    const result = await verify(pinger({ properties: [neverDecides] }, countsPings));
    expect(resultText(result)).toMatch(/^Held.*no message arrives twice/s);
  });
});

describe("a finite model with too many states", () => {
  interface Voting {
    readonly state: { readonly ballot: number; readonly votes: readonly number[] };
    readonly message: { readonly kind: "vote"; readonly ballot: number };
    readonly request: "vote";
    readonly persisted: never;
    readonly timer: never;
    readonly decision: never;
  }

  /** Each of three voters votes once, in its ballot 1, and tells the learners. */
  const voting = (learners: readonly number[], nodes = 3): Model<Voting> => {
    const step: Protocol<Voting>["step"] = (state, input) => {
      if (input.kind === "message") {
        const votes = [...new Set([...state.votes, input.from])].sort((a, b) => a - b);
        return { state: { ...state, votes }, effects: [] };
      }
      if (input.kind !== "request") return { state, effects: [] };
      const ballot = state.ballot + 1;
      return { state: { ...state, ballot }, effects: broadcast(learners, { kind: "vote", ballot } as const) };
    };
    return {
      protocol: { name: "voting", initial: () => ({ ballot: 0, votes: [] }), step },
      nodes,
      requests: [0, 1, 2].map((node) => ({ node, request: "vote" })),
    };
  };

  it("is not reported as unbounded, and explore identifies the source of the state explosion", () => {
    const { growth, sources } = explore(voting([0, 1, 2]), { states: 700 });
    expect(growth).toBeNull();
    expect(sources![0]).toMatchObject({
      part: "“vote” messages in flight, and what they change: `votes`",
      advice: expect.stringContaining("`listeners`"),
    });
  });

  it("has far fewer states with the suggested `listeners`", () => {
    const states = (model: Model<Voting>): number => explore({ ...model, deadMessages: "kept" }).states;
    expect(states(voting([0, 1, 2]))).toBe(729);
    expect(states({ ...voting([3], 4), listeners: [3] })).toBeLessThan(30);
  });
});
