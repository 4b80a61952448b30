import { expect, test } from "vitest";
import { playbackOf, type Playback } from "../../../src/figures/player/index.ts";
import { happenedBefore } from "../../../src/figures/player/knowledge.ts";
import { baseForm, conjugate, participle } from "../../../src/figures/player/verbs.ts";
import { lateCall, onlyWitness, powerCut } from "../../../src/course/scenarios/index.ts";
import {
  andheriWithReport,
  kurlaAmongTwo,
  kurlaAsWitness,
} from "../../support/fixtures/scenarios/paxos/seats.ts";
import { yourVote } from "../../support/fixtures/scenarios/voting/repaired-vote.ts";
import type { Trace } from "../../../src/engine/sim/index.ts";

/** Plays a game with the given choice, and otherwise by the protocol. Returns the reveal, and the step that it marks. */
function revealAfter({ situations, lanes }: Playback, choice: string) {
  const steps: string[] = [];
  let here = situations[0]!;
  for (; here.moves.length > 0;) {
    const move =
      here.moves.find((one) => one.choice?.includes(choice)) ??
      here.moves.find(({ isRule }) => isRule) ??
      here.moves[0]!;
    steps.push(move.text);
    here = situations[move.to]!;
  }
  const { reveal } = here;
  return reveal && { ...reveal, step: steps[reveal.step], lane: lanes[reveal.lane!] };
}

test("the reveal marks the step of a decision that the user's node had not heard of", () => {
  const [run, options] = yourVote("a dead phone");
  expect(revealAfter(playbackOf(run.trace, options), "The pumps")).toEqual({
    text: "Bandra had already decided “drains”, but you did not know that.",
    label: "Bandra decides “drains”",
    lane: "Bandra",
    step: expect.stringMatching(/^Bandra receives .* decides “drains”/),
  });
});

const chosen = "The value “drains” was already chosen, with votes from Bandra and";

test.each([
  ["The drains", onlyWitness, andheriWithReport, `${chosen} Kurla, but you did not know that.`],
  [
    "I wait",
    onlyWitness,
    andheriWithReport,
    "Bandra had crashed before you answered, but to you a crashed node looks just like a slow one.",
  ],
  [
    "without mentioning",
    onlyWitness,
    kurlaAsWitness,
    `${chosen} you, but Andheri did not know that and went on to propose “pumps” at ballot 1:2.`,
  ],
  [
    "Vote for the drains",
    lateCall,
    kurlaAmongTwo,
    "Andheri had already proposed “pumps” at ballot 1:2, but you did not know that.",
  ],
])("the reveal after the answer “%s” explains what a node could not know", (choice, run, seat, text) => {
  expect(revealAfter(playbackOf(run().trace, seat), choice)?.text).toBe(text);
});

test("the reveal falls back to the author's keyMoment if the run contains that step", () => {
  const revealWith = (step: string) => {
    const keyMoment = { step, label: "a rival", text: "Andheri needed you." };
    return revealAfter(playbackOf(lateCall().trace, { ...kurlaAmongTwo, keyMoment }), "Refuse: Bandra");
  };
  expect(revealWith("Andheri prepares")).toEqual({
    step: expect.stringContaining("Andheri prepares ballot 1:2"),
    lane: "Andheri",
    label: "a rival",
    text: "Andheri needed you.",
  });
  expect(revealWith("Andheri crashes")).toBeUndefined();
});

test("the reveal of a crash in mid-step says which effects had been performed", () => {
  const game = playbackOf(powerCut({ strikes: "as it writes" }).trace, {
    title: "Your disk is slow.",
    you: "Kurla",
    ask: [
      {
        on: { kind: "prepare", ballot: { round: 1, node: 2 } },
        right: "Write first",
        choices: { "Reply first": ({ step }) => ({ ...step(), effects: step().effects.toReversed() }) },
      },
    ],
  });
  expect(revealAfter(game, "Reply first")?.text).toMatch(/^You crashed between sending and writing/);
  expect(revealAfter(game, "Write first")?.text).toMatch(/^You crashed before your message went out/);
});

test("happenedBefore follows chains of messages, but not a message sent before the event", () => {
  const at = 0;
  const message = {};
  const events = [
    { at, node: 0, kind: "timer", timer: "t" },
    { at, node: 0, kind: "send", id: 0, to: 2, message },
    { at, node: 0, kind: "timer", timer: "t" },
    { at, node: 0, kind: "send", id: 1, to: 1, message },
    { at, node: 0, kind: "decide", decision: "news" },
    { at, node: 2, kind: "deliver", id: 0, from: 0, message },
    { at, node: 1, kind: "deliver", id: 1, from: 0, message },
    { at, node: 1, kind: "send", id: 2, to: 2, message },
    { at, node: 2, kind: "deliver", id: 2, from: 1, message },
  ] as const;
  const trace: Trace = { protocol: "gossip", seed: null, names: ["A", "B", "C"], events };
  expect([5, 6, 8].map((later) => happenedBefore(trace, 4, later))).toEqual([false, true, true]);
});

test.each([
  ["applies slot 2: pay 80", "applied slot 2 (pay 80)", "apply slot 2 (pay 80)"],
  ["commits “roads and drains too”", "committed “roads and drains too”", "commit “roads and drains too”"],
  [
    "seals extent 0 and opens extent 1",
    "sealed extent 0 and opened extent 1",
    "seal extent 0 and open extent 1",
  ],
  ["has no route", "had no route", "have no route"],
])("conjugate forms the participle and the base form of “%s”", (phrase, past, base) => {
  expect([conjugate(phrase, participle), conjugate(phrase, baseForm)]).toEqual([past, base]);
});
