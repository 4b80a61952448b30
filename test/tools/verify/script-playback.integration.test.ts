import { describe, expect, it } from "vitest";
import { explore, type Model } from "../../../src/engine/check/index.ts";
import { milliseconds, type ProtocolTypes, type Script } from "../../../src/protocols/core/index.ts";
import { historyOf, runOf } from "../../../src/tools/board/index.ts";
import { changesIn, type Move, type Playback } from "../../../src/figures/index.ts";
import { displayOf } from "../../../src/figures/mime.ts";
import { counterexample, explorerView, statesIn, verify } from "../../../src/tools/verify/index.ts";
import { walkThrough } from "../../../src/lab/client/player/walk.ts";

interface Relay extends ProtocolTypes {
  readonly state: { readonly lives: number; readonly from: number | null };
  readonly message: "token";
  readonly request: "go";
  readonly persisted: number;
}

/** Each node counts its starts on disk. A token goes around the ring, and each node decides when it has passed it on. */
const relay = (nodes: readonly string[], more: Partial<Model<Relay>>): Model<Relay> => ({
  nodes,
  requests: [{ node: 0, request: "go" }],
  protocol: {
    name: "relay",
    initial: () => ({ lives: 0, from: null }),
    step(state, input, { self }) {
      if (input.kind === "start") {
        const lives = (input.persisted ?? 0) + 1;
        return { state: { ...state, lives }, effects: [{ kind: "persist", value: lives }] };
      }
      return {
        state: { ...state, from: input.kind === "message" ? input.from : null },
        effects: [
          { kind: "send", to: (self + 1) % nodes.length, message: "token" },
          { kind: "decide", decision: "passed" },
        ],
      };
    },
  },
  ...more,
});

const pair = ["Ann", "Bob"];
const lastHasNoToken: Partial<Model<Relay>> = {
  invariants: [({ nodes }) => (nodes.at(-1)!.state?.from ?? null) === null],
};

const playbackIn = (shown: object): Playback =>
  JSON.parse(
    /<script type="application\/json">(.*?)<\/script>/.exec(displayOf(shown)!()["text/html"] as string)![1]!,
  ) as Playback;

const storyOf = (playback: Playback, moves: readonly Move[] = walkThrough(playback).moves) => ({
  steps: moves.map(({ text }) => text.replace(/^[\d.]+ \S*s: /, "")),
  changes: changesIn(playback, moves),
});

describe("the terminal, the page and both explorers have the same steps and changes", () => {
  it.each<readonly [string, number, Model<Relay>]>([
    ["first starts that write to disk", 4, relay(pair, lastHasNoToken)],
    ["a violation in the initial state", 2, relay(pair, { invariants: [() => false] })],
    [
      "a crash in a first start",
      2,
      relay(pair, { crashes: { most: 1 }, invariants: [({ nodes }) => nodes[0]!.disk !== null] }),
    ],
    [
      "a crash within a step",
      4,
      relay(pair, {
        crashes: { most: 1 },
        invariants: [({ nodes, inFlight }) => nodes[0]!.isUp || inFlight.length === 0],
      }),
    ],
    [
      "a lost message",
      4,
      relay(pair, {
        network: { kind: "unordered", loss: 1 },
        invariants: [({ inFlight, requestsLeft }) => inFlight.length + requestsLeft.length > 0],
      }),
    ],
    ["a cycle", 7, relay(pair, { eventually: [{ name: "never", holds: () => false }] })],
    ["time", 4, relay(pair, { ...lastHasNoToken, time: { tick: milliseconds(10) } })],
    ["nine nodes", 18, relay("A B C D E F G H I".split(" "), lastHasNoToken)],
  ])("in a counterexample with %s", async (_, length, model) => {
    const result = await verify(model);
    const { run, story, phrases, script } = result.counterexample!;
    const terminal = {
      steps: story.map(({ text }) => text),
      changes: statesIn(run.trace, story, phrases).changes,
    };
    const history = historyOf(runOf(model, script));
    expect(story).toHaveLength(length);
    expect(storyOf(playbackIn(result))).toEqual(terminal);
    expect(storyOf(playbackIn(explorerView(model, { script, states: 1 })))).toEqual(terminal);
    expect(storyOf(history.playback, history.moves)).toEqual(terminal);
  });
});

it("explorerView offers other events before each action, but not between a step and its crash", () => {
  const model = relay(pair, { crashes: { most: 1 } });
  const script: Script<Relay> = [
    { kind: "request", node: 0, request: "go", crashAfter: 1 },
    { kind: "deliver", from: 0, to: 1, message: "token" },
  ];
  const playback = playbackIn(explorerView(model, { script, states: 20 }));
  expect(playback.situations.slice(0, 5).map(({ moves }) => moves.length > 1)).toEqual([
    false,
    false,
    true,
    false,
    true,
  ]);
  const { moves, end } = walkThrough(playback, new Map([[4, 1]]));
  expect(moves.at(-1)!.text).toBe("Ann restarts: it reads its disk and writes to disk.");
  expect(end.moves.map(({ text }) => text)).toContainEqual(expect.stringMatching(/^Bob receives “token”/));
});

it("a counterexample's phrases are valid in a model", async () => {
  const model = relay(pair, lastHasNoToken);
  const { phrases = {} } = counterexample(model, explore(model).violation!);
  expect((await verify({ ...model, phrases })).outcome.kind).toBe("violated");
});
