import { expect, test } from "vitest";
import { playbackText } from "../../../src/figures/playback/html.ts";
import { player, type PlayerOptions, type Moment } from "../../../src/figures/player/index.ts";
import { lateCall, onlyWitness } from "../../../src/course/scenarios/index.ts";
import { kurlaAmongTwo } from "../../support/fixtures/scenarios/paxos/seats.ts";
import { unchanged } from "../../../src/protocols/core/index.ts";
import type { SingleDecree } from "../../../src/protocols/single-decree/index.ts";
import { playsOf } from "../../lessons/support/plays.ts";

type V = SingleDecree<string>;

const goal = "You are Kurla. Help Andheri to decide.";

/** Kurla is the only live acceptor that has voted for the chosen value, and Andheri retries until Kurla replies. */
const turn = {
  on: { kind: "prepare", ballot: { node: 2 } },
  right: "Report",
  choices: {
    Lie: ({ state, step }: Moment<V>) => step({ ...state, acceptor: { ...state.acceptor, accepted: null } }),
    Ignore: ({ state }: Moment<V>) => unchanged(state),
  },
};

const witness = (options: Partial<PlayerOptions<V>>) =>
  player(onlyWitness(), { title: "The only witness", you: "Kurla", ask: [turn], ...options }).playback;

const endingsOf = (options: Partial<PlayerOptions<V>>) =>
  Object.fromEntries(playsOf(witness(options)).map(({ answers, ending }) => [answers.join(), ending]));

test("player grades only the protocol's answer as meeting the goal, and uses custom ending texts", () => {
  const ask = [{ ...turn, outcomes: { Ignore: "Andheri waits forever." } }];
  expect(endingsOf({ goal, success: "Andheri adopts the drains.", ask })).toEqual({
    Report: { grade: "met", verdict: "good", text: "Andheri adopts the drains." },
    Ignore: { grade: "missed", verdict: "undecided", text: "Andheri waits forever." },
    Lie: { grade: "harmful", verdict: "broken", text: expect.stringContaining("are both chosen") },
  });
});

test("with isSabotage, only an answer that violates a property meets the goal", () => {
  expect(endingsOf({ goal, isSabotage: true })).toMatchObject({
    Report: { grade: "missed" },
    Ignore: { grade: "missed" },
    Lie: { grade: "met" },
  });
});

test("without a goal, an answer replaces a single step and is not graded", () => {
  expect(endingsOf({})["Ignore"]).toEqual({
    verdict: "good",
    isSlow: true,
    text: "Andheri decides: drains. It took 185 ms, whereas following the protocol takes 85 ms.",
  });
});

test("a choice that is a protocol takes over the node, also for inputs that the turn does not match", () => {
  const deaf = { step: (state: V["state"]) => unchanged(state) };
  const ask = [{ on: { kind: "prepare", ballot: { round: 1, node: 2 } }, choices: { "Go deaf": deaf } }];
  expect(endingsOf({ goal, ask })["Go deaf"]).toMatchObject({ grade: "missed", verdict: "undecided" });
});

test("a game with a goal offers only the choices that it lists", () => {
  const ask = [{ ...turn, choices: { Lie: turn.choices.Lie } }];
  expect(Object.keys(endingsOf({ goal, ask })).toSorted()).toEqual(["Lie", "Report"]);
  expect(Object.keys(endingsOf({ ask })).toSorted()).toEqual(["Do nothing", "Lie", "Report"]);
});

test("an answer that skips a later question ends the game early", () => {
  const early = playsOf(player(lateCall(), kurlaAmongTwo).playback).filter(({ ending }) => ending.isEarly);
  expect(early.map(({ answers }) => answers)).toEqual([["Refuse: Bandra had my promise first"]]);
});

test("the point of no return never comes before the answer that causes the violation", () => {
  const { situations } = player(lateCall(), kurlaAmongTwo).playback;
  const marked = situations
    .flatMap(({ moves }) => moves)
    .filter(({ choice, isTooLate }) => choice && isTooLate);
  expect(marked.map(({ choice }) => choice)).toEqual(["Vote for the drains: Bandra had my promise"]);
});

test("playbackText begins with the goal", () => {
  expect(playbackText(witness({ goal })).split("\n")[0]).toBe(goal);
});

test("player rejects an outcome that belongs to no choice", () => {
  expect(() => witness({ goal, ask: [{ ...turn, outcomes: { Lies: "…" } }] })).toThrow(
    "The outcome “Lies” belongs to no choice.",
  );
});
