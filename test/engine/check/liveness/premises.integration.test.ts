import { describe, expect, test } from "vitest";
import { headline } from "../../../../src/tools/verify/result.ts";
import { verify } from "../../../../src/tools/verify/verify.ts";
import { explore, explorer, unmetIn, type Model } from "../../../../src/engine/check/index.ts";
import { choose } from "../../../../src/protocols/core/index.ts";
import { pinger } from "../pinger.ts";
import { modelOf, send, timer, type Sketch } from "../sketch.ts";

type Predicate = NonNullable<Model<Sketch>["eventually"]>[number]["holds"];

const done = (holds: Predicate): Pick<Model<Sketch>, "eventually"> => ({
  eventually: [{ name: "done", holds }],
});
const firstHas =
  (test: (state: Sketch["state"]) => boolean): Predicate =>
  ({ nodes }) =>
    test(nodes[0]!.state!);

describe("a constraint", () => {
  /** A timer raises `n` forever. */
  const endless = (rest: Partial<Model<Sketch>>): Model<Sketch> =>
    modelOf(1, { constraint: { name: "few", holds: firstHas(({ n }) => n! < 5) }, ...rest }, ({ n = -1 }) => [
      { n: n + 1 },
      timer,
    ]);

  test("that cuts off a livelock leaves the property undecided", () => {
    expect(explore(endless(done(() => false)))).toMatchObject({ ended: "runs cut off", undecided: ["done"] });
  });

  test("that leaves no fair run makes the result vacuous", () => {
    const { ended, gaps } = explore(endless(done(firstHas(({ n }) => n! > 1))));
    expect(ended).toBe("exhausted");
    expect(gaps).toMatchInlineSnapshot(`
      [
        "No fair run stays inside the \`constraint\` ("few"), so there is no complete run in which to check \`eventually\`.",
      ]
    `);
  });

  test("that cuts off only runs which have stopped waiting does not matter", () => {
    const model = modelOf(
      1,
      { constraint: firstHas(({ n }) => n !== 2), ...done(firstHas(({ n }) => n! > 0)) },
      (_, { kind }, context) => (kind === "start" ? [{ n: 0 }, timer] : [{ n: choose(context, [1, 2]) }]),
    );
    expect(explore(model)).toMatchObject({ ended: "exhausted", gaps: [] });
  });

  test("may protect a predicate from states in which it throws", () => {
    const rest = {
      crashes: { most: 1 },
      constraint: ({ nodes }) => nodes[0]!.isUp,
      ...done(firstHas(({ n }) => n === 1)),
    } satisfies Partial<Model<Sketch>>;
    const model = modelOf(1, rest, (_, { kind }) => (kind === "start" ? [{ n: 0 }, timer] : [{ n: 1 }]));
    expect(explore(model).ended).toBe("runs cut off");
  });
});

describe("a state that has not been expanded is not taken for the end of a run", () => {
  const options = [...Array(80).keys()];
  /** Two choices, and 6,400 endings. The constraint excludes those that are not done. */
  const wide = modelOf(
    1,
    { constraint: firstHas(({ n }) => n !== 79), ...done(firstHas(({ n = 79 }) => n < 79)) },
    ({ id }, { kind }, context) => {
      if (kind === "start") return [{}, timer];
      return id === undefined
        ? [{ id: choose(context, options) }, timer]
        : [{ id, n: choose(context, options) }];
    },
  );

  test("when liveness is checked on a partial graph", () => {
    expect(explore(wide)).toMatchObject({ ended: "runs cut off", violation: null, states: 6_481 });
  });

  test("when a limit ends the search", () => {
    expect(explore(wide, { states: 200 })).toMatchObject({ ended: "state limit", violation: null, gaps: [] });
  });

  test("and the report is unfinished until the graph is complete", () => {
    const properties = [{ name: "p", initial: 0, observe: () => 0, violation: () => null }];
    const search = explorer(pinger({ properties, ...done(() => true) }));
    while (search.advance(1)) expect(search.report().ended).toBe("unfinished");
  });
});

describe("unlimited duplication", () => {
  const network = { kind: "unordered", duplication: Infinity } as const;

  test.each([false, true])(
    "does not repeat one heartbeat for ever (a copy changes the state: %s)",
    (flips) => {
      const model = modelOf(
        2,
        { network, ...done(firstHas(({ id }) => id === 1)) },
        (state, { kind }, { self }) => {
          if (kind === "start") return [{ n: 0 }, self === 0 ? timer : send(0)];
          return kind === "timer"
            ? [{ ...state, id: 1 }]
            : [{ ...state, n: flips ? 1 - state.n! : 0 }, timer];
        },
      );
      expect(explore(model)).toMatchObject({ ended: "exhausted", violation: null });
    },
  );

  test("lets a copy that changes nothing restart a timer", () => {
    // Message 0 restarts the timer only while `n` is 0, and is sent again only if it arrives after message 1 has set `n` to 1.
    const model = modelOf(
      2,
      {
        network,
        constraint: ({ inFlight }) => inFlight.length < 3,
        ...done(firstHas(({ id }) => id === 1)),
      },
      (state, input, { self }) => {
        if (input.kind === "start") return self === 1 ? [state] : [{ n: 0 }, timer, send(0, 0), send(0, 1)];
        if (input.kind !== "message" || state.id === 1) return [{ id: 1 }];
        if (input.message.n === 1) return [{ n: 1 }];
        return state.n === 0 ? [state, timer] : [{ n: 0 }, send(0, 0), send(0, 1)];
      },
    );
    const { script, loop } = explore(model).violation!;
    expect(unmetIn(model, script, loop)).not.toBeNull();
  });
});

describe("`counters`", () => {
  const bounds = {
    counters: ["round"],
    within: { name: "three rounds", state: ({ round }) => round! <= 3 },
  } satisfies Partial<Model<Sketch>>;
  /** Each timeout begins a new round, unless it is time to give up. */
  const rounds = (
    givesUp: (round: number) => boolean,
    rest: Partial<Model<Sketch>>,
    first = 0,
  ): Model<Sketch> => {
    const model = modelOf(1, { ...bounds, ...rest }, (state, { kind }) =>
      kind === "start"
        ? [state, timer]
        : givesUp(state.round!)
          ? [{ ...state, n: 1 }]
          : [{ round: state.round! + 1 }, timer],
    );
    return { ...model, protocol: { ...model.protocol, initial: () => ({ round: first }) } };
  };
  const ends = done(firstHas(({ n }) => n === 1));

  test("are checked on a sample of values, and the verdict says so", async () => {
    expect(headline(await verify(rounds(() => false, ends)))).toMatchInlineSnapshot(
      `"Violated: "done" may never happen, in a sketch after 1 step: the run repeats a cycle forever, and "done" never happens, assuming that adding the same amount to every round changes nothing (checked on a sample only)."`,
    );
  });

  test.each([
    ["a step, with a small constant", rounds((round) => round === 5, ends)],
    ["a step, with a large threshold", rounds((round) => round > 500, ends)],
    ["a predicate", rounds(() => false, done(firstHas(({ round }) => round! >= 3)))],
    [
      "a property whose memory a predicate reads",
      rounds(() => false, {
        ...done(({ memories }) => memories[0] === true),
        properties: [
          {
            name: "p",
            initial: false,
            observe: (memory, _, event) => (event.kind === "request" ? event.request.round! > 2 : memory),
            violation: () => null,
          },
        ],
        requests: [{ node: 0, request: { round: 0 } }],
      }),
    ],
  ])("that are compared by %s are refused", (_, model) => {
    expect(() => explore(model)).toThrow("`counters` (round) must only be compared and incremented");
  });

  test("are not lowered if a request brings a fixed value", () => {
    // The request is served only in its own round, so a run that submits it late waits for ever.
    const model = modelOf(
      1,
      {
        counters: ["round"],
        requests: [{ node: 0, request: { round: 0 } }],
        ...done(firstHas(({ n }) => n === 1)),
      },
      (state, input) => {
        if (input.kind === "request") return [{ ...state, n: input.request.round === state.round ? 1 : 0 }];
        return input.kind === "start" ? [state, timer] : [{ ...state, round: state.round! + 1 }];
      },
    );
    const { violation } = explore({
      ...model,
      protocol: { ...model.protocol, initial: () => ({ round: 0 }) },
    });
    expect(violation?.script.map(({ kind }) => kind)).toEqual(["timer", "request"]);
  });
});
