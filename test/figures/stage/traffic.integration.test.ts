import { expect, test } from "vitest";
import type { Playback } from "../../../src/figures/index.ts";
import { itemsAt, opensOnDiagram, planRows, rowsAt } from "../../../src/figures/stage/index.ts";
import { counterexamplePlaybackOf, player } from "../../../src/figures/player/index.ts";
import { committeeRun, steadyNetwork } from "../../../src/course/scenarios/index.ts";
import { playIn } from "../../../src/tools/verify/index.ts";
import { enabledActions, type Model } from "../../../src/engine/check/index.ts";
import { runOf, scriptOf, take } from "../../../src/tools/board/run.ts";
import { createRandom } from "../../../src/protocols/core/index.ts";
import { singleDecreeModel, type SingleDecree, propose } from "../../../src/protocols/single-decree/index.ts";

const movesOf = ({ situations }: Playback) => situations.flatMap(({ moves }) => moves);

const shownAt = (playback: Playback, step = movesOf(playback).length) =>
  itemsAt(playback, movesOf(playback), step).map(
    ({ lane, face, status, tag }) => `${face.word} at ${lane}: ${tag ?? status}`,
  );

const paxos = singleDecreeModel({ nodes: 3, proposers: 2, ballots: 2 });
const faulty: Model<SingleDecree<string>> = {
  ...paxos,
  network: { kind: "unordered", loss: 1, duplication: 1 },
  crashes: { most: 1 },
};
const request = { kind: "request", ...paxos.requests![0]! } as const;
const prepare = { from: 0, message: { kind: "prepare", ballot: { round: 1, node: 0 } } } as const;
const played = (...script: Parameters<typeof playIn<SingleDecree<string>>>[1]) =>
  player(playIn(faulty, [request, ...script]), { title: "", nodes: ["Bandra", "Kurla"] }).playback;

test("after a random run with losses, the stage shows the messages that the model has in flight", () => {
  const model = { ...paxos, network: { kind: "unordered", loss: 2 } } as const;
  for (let seed = 1; seed <= 30; seed++) {
    const random = createRandom(seed);
    let run = runOf(model);
    while (run.steps.length < 8) run = take(run, random.pick(enabledActions(model, run.state)));
    const { trace } = playIn(model, scriptOf(run));
    const { playback } = player(trace, { title: "", nodes: trace.names });
    expect(
      shownAt(playback)
        .filter((text) => text.endsWith("waiting"))
        .toSorted(),
      `seed ${seed}`,
    ).toEqual(run.state.inFlight.map(({ to, message }) => `${message.kind} at ${to}: waiting`).toSorted());
  }
});

const calm = committeeRun([propose(0, "drains")], { wards: 3, network: steadyNetwork });

test("messages whose delivery gets no step still leave the stage", () => {
  const { playback } = player(calm, { title: "" });
  expect(shownAt(playback, 1)).toEqual([
    "asked for drains at 0: received",
    "prepare at 0: received",
    "prepare at 2: waiting",
    "prepare at 1: waiting",
  ]);
  expect(shownAt(playback).filter((text) => /^(prepare|promise|accept) .*waiting/.test(text))).toEqual([]);
});

test("a loss, and a duplicate of a node's message to itself, are drawn", () => {
  expect(shownAt(played({ kind: "drop", ...prepare, to: 1 }))).toContain("prepare at 1: lost");
  const twice = played({ kind: "duplicate", ...prepare, to: 0 }, { kind: "deliver", ...prepare, to: 0 });
  expect(shownAt(twice)).toContain("prepare at 0: duplicate");
});

test.each([
  { to: 1, text: "crashes before it can send to Bandra" },
  { to: 0, text: "crashes before it can send to itself" },
])("a crash within a step says what it has cut off: $text", ({ to, text }) => {
  const playback = played({ kind: "deliver", ...prepare, to, crashAfter: 1 });
  const moves = movesOf(playback);
  expect(rowsAt(playback, moves, moves.length)[to]).toMatchObject({ isUp: false, note: { text } });
});

test("a game shows only the learner's card, and the message that has just arrived", () => {
  const { playback } = player(calm, { title: "", you: "Kurla", ask: [{ on: { kind: "accept" } }] });
  const seen = playback.situations.find((situation) => situation.seen)!.seen!;
  expect(rowsAt(seen, movesOf(seen), 2)).toMatchObject([{ lane: 1, isYou: true }]);
  expect(planRows(seen, movesOf(seen))).toMatchObject([{ lane: 1, lines: 1 }]);
  expect([0, 1, 2].map((step) => shownAt(seen, step))).toEqual([
    [],
    ["prepare at 1: just now"],
    ["accept at 1: just now"],
  ]);
});

test("the diagram comes first for a counterexample and for more than five nodes", () => {
  const large = playIn({ ...paxos, nodes: 6 }, [request]);
  const playbacks = [
    player(calm, { title: "" }).playback,
    counterexamplePlaybackOf(calm.trace, { title: "" }),
    player(large, { title: "", nodes: large.trace.names }).playback,
  ];
  expect(playbacks.map((playback) => opensOnDiagram(playback, movesOf(playback)))).toEqual([
    false,
    true,
    true,
  ]);
});

test("a player that starts late begins with the messages that are then in flight", () => {
  const { playback } = player(calm, { title: "", from: 1 });
  expect(shownAt(playback, 0)).toEqual(["prepare at 2: waiting", "prepare at 1: waiting"]);
});

test("a playback from an earlier release opens on the diagram, and leaves no delivered message on the stage", () => {
  const json = JSON.stringify(player(calm, { title: "" }).playback, (key, value) =>
    ["inFlight", "skipped", "toSelf"].includes(key) ? undefined : value,
  );
  const old: Playback = JSON.parse(json);
  expect(opensOnDiagram(old, movesOf(old))).toBe(true);
  expect(shownAt(old).filter((text) => text.startsWith("promise"))).toEqual([]);
});

test("a game does not show how many replies make a quorum", () => {
  const { playback } = player(calm, { title: "", you: "Bandra", ask: [{ on: { kind: "promise" }, nth: 2 }] });
  const seen = playback.situations.find((situation) => situation.seen)!.seen!;
  const own = rowsAt(seen, movesOf(seen), movesOf(seen).length).find((row) => "picture" in row);
  expect(own!.picture.memory).toContainEqual(["promises", { tally: [{ name: "Bandra" }] }]);
});
