import type { Run } from "../../../engine/sim/index.ts";
import { show } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import type { FastPaxos } from "../../../protocols/fast-paxos/index.ts";
import { cluster, halfHeardRace, mixedRace } from "./race.ts";

/** Starts the game in which you are an acceptor in a fast round with two clients. */
export function secondValueGame(): void {
  show(
    player(mixedRace(), {
      title: "Two values in one round",
      you: "Andheri",
      from: milliseconds(40),
      goal: "You are Andheri, an acceptor in a fast round. Make sure that at most one value is chosen.",
      success: "The pumps are chosen with your vote, and they remain the only chosen value.",
      ask: [
        {
          on: { kind: "proposal", value: "drains" },
          question:
            "You have voted for the pumps in round 1, and have promised no higher round. Now the drains arrive. What do you do?",
          right: "Ignore them: I have voted in this round",
          rule: "an acceptor votes at most once in each round.",
          choices: {
            "Accept them: an acceptor compares only rounds": cluster(3, 1, { mayVote: () => true }).protocol,
          },
        },
      ],
    }),
  );
}

/** Starts the game in which you are the Mayor and must finish the decision. */
export function recoveryGame(): Run<FastPaxos<string>> {
  const halfHeard = halfHeardRace();
  const [takePumps, keepWaiting] = [
    "Propose the pumps: neither value has four votes",
    "Wait for Dadar or Colaba",
  ];
  show(
    player(halfHeard, {
      title: "The same three reports",
      you: "the Mayor",
      from: milliseconds(40),
      goal: "You are the Mayor, the coordinator. Finish the decision without letting a second value be chosen.",
      success: "You decide on the drains, which had already been chosen in round 1.",
      ask: [
        {
          on: "retry",
          question:
            "A value needs four votes. You have seen two for the drains and one for the pumps when your timeout expires. What do you do?",
          right: "Propose the drains: only they can have four votes",
          rule: "if a value may have been chosen, the coordinator must propose it.",
          choices: {
            [takePumps]: cluster(4, 2, { pick: () => ({ kind: "value", value: "pumps" }) }).protocol,
            [keepWaiting]: ({ state }) => ({ state, effects: [] }),
          },
          outcomes: {
            [keepWaiting]:
              "That is safe, but their votes never arrive, and the three that you had were enough to go on.",
          },
        },
      ],
    }),
  );
  return halfHeard;
}
