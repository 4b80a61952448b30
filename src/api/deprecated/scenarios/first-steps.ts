import { calmNetwork, simulate, type Run } from "../../../engine/sim/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { submit } from "../../../course/scenarios/schedule.ts";
import { committee } from "../../../course/scenarios/wards.ts";
import {
  type FloodGates,
  type WardStep,
  floodGates,
} from "../../../course/scenarios/first-steps/flood-gates.ts";
import { ballotOf } from "../../../course/scenarios/learner-functions.ts";
import type { YourTurn } from "../../../course/scenarios/scene.ts";
import {
  type NoticeBoards,
  noticeBoards,
  twoNotices,
  byNumbers,
} from "../../../course/scenarios/first-steps/notice-boards.ts";

/** One run with five nodes, in which Bandra sees the flood and 30% of messages are lost. */
export function floodEvening(seed: number, step: WardStep): Run<FloodGates> {
  return simulate<FloodGates>({
    protocol: floodGates(step),
    nodes: committee,
    seed,
    network: { ...calmNetwork, loss: 0.3 },
    schedule: [submit(0, { kind: "sees the flood" })],
    untilSteps: 3000,
  });
}

/** A histogram over 1,000 runs: element i counts the runs in which exactly i nodes closed their gates. */
export function thousandEvenings(step: WardStep): readonly number[] {
  const histogram = committee.map(() => 0).concat(0);
  for (let seed = 1; seed <= 1000; seed++) {
    const closed = new Set(floodEvening(seed, step).decisions.map(({ node }) => node)).size;
    histogram[closed] = histogram[closed]! + 1;
  }
  return histogram;
}

/** A scene in which two values arrive and the learner chooses which to keep. */
export function twoPlans(): YourTurn<NoticeBoards> {
  return [
    twoNotices(byNumbers, ballotOf(10, 0), ballotOf(9, 1)),
    {
      title: "Each node will act on the value that it keeps. Will they all keep the same one?",
      goal: "You are Andheri, and you want to end up with the same value as the other two nodes.",
      success: "All three nodes act on the drains.",
      keyMoment: {
        step: "Kurla receives the value “drains”",
        label: "Kurla hears of the drains",
        text: "Bandra and Kurla had both seen the drains with the higher ballot, and could not know which value had reached you first.",
      },
      you: "Andheri",
      ask: [
        {
          on: { kind: "notice", value: "drains" },
          question:
            "You hold “pumps” with ballot 9:1, and Bandra now sends “drains” with ballot 10:0. Which do you keep?",
          choices: { "The pumps, which arrived first and have the higher ID.": noticeBoards(() => false) },
          right: "The drains, which arrived last and have the higher round.",
          rule: "every node keeps the value with the highest ballot, whatever the order of arrival.",
          outcomes: {
            "The pumps, which arrived first and have the higher ID.":
              "You act on the pumps, while Bandra acts on the drains.",
          },
        },
      ],
    },
  ];
}

/**
 * A run in which every node keeps the value with the highest ballot, and agreement still fails: Kurla's message has the highest
 * ballot, but is still in flight when Andheri acts.
 */
export const highestWins = (): Run<NoticeBoards> =>
  twoNotices(byNumbers, ballotOf(1, 0), ballotOf(1, 1), { pumpsAt: 20, delay: milliseconds(70) });
