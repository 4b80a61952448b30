import { describe, expect, it } from "vitest";
import type { Playback, Scene } from "../../../src/figures/player/index.ts";
import { playbackOf } from "../../../src/figures/player/player.ts";
import {
  firstChangeScene,
  floodTonight,
  floodWords,
  newLeaderScene,
  newMembersScene,
  newSlotScene,
  nextSlotScene,
  oldEntryScene,
} from "../../../src/course/scenarios/index.ts";
import { twoOfThreeScene } from "../../../src/course/systems/stream-layer/index.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { spaceTime } from "../../../src/figures/index.ts";

/** What comes of each choice: the verdicts at the end of all runs that begin with it. */
function endingsOf({ situations }: Playback): readonly (readonly [choice: string, verdict: string])[] {
  const ends = (at: number, choice: string): readonly (readonly [string, string])[] => {
    const { moves, ending } = situations[at]!;
    if (moves.length === 0) return [[choice, ending?.verdict ?? "?"]];
    return moves.flatMap((move) => ends(move.to, move.isRule === true ? "rule" : (move.choice ?? choice)));
  };
  return ends(0, "none");
}

const played =
  <V extends ProtocolTypes>(build: () => Scene<V>) =>
  (): Playback => {
    const scene = build();
    return playbackOf(scene.run.trace, scene);
  };

const scenes = {
  "the next slot": played(nextSlotScene),
  "new members": played(newMembersScene),
  "an old entry": played(oldEntryScene),
  "the first change": played(firstChangeScene),
  "a new leader": played(newLeaderScene),
  "a new slot": played(newSlotScene),
  "two of three disks": played(twoOfThreeScene),
};

describe.each(Object.entries(scenes))("interactive scene: %s", (_, play) => {
  it("following the protocol ends well, and every wrong choice ends in a violation", () => {
    const endings = endingsOf(play());
    const mistakes = endings.filter(([choice]) => choice !== "rule");
    expect(mistakes.length).toBeGreaterThan(0);
    expect(new Set(mistakes.map(([, verdict]) => verdict))).toEqual(new Set(["broken"]));
    const rule = endings.filter(([choice]) => choice === "rule");
    expect(new Set(rule.map(([, verdict]) => verdict))).toEqual(new Set(["good"]));
  });
});

it("floodTonight does not describe the flood as a client's request", () => {
  const [{ trace }, options] = floodTonight();
  const texts = playbackOf(trace, options).situations.flatMap(({ moves }) => moves.map(({ text }) => text));
  expect(texts).toContain("The water reaches Kurla.");
  expect(texts.join()).not.toContain("client");
});

it("floodTonight's alt text describes the nodes' common decision once", () => {
  const [{ trace }] = floodTonight();
  const { alt } = spaceTime(trace, { words: floodWords });
  expect(alt).toMatchInlineSnapshot(
    `"Space-time diagram of 3 nodes from 0 µs to 60 ms: 6 messages (6 warning), 1 lost. 3 nodes: each closes its gate, Bandra first, at 0 µs."`,
  );
});
