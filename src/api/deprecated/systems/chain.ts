import { milliseconds, nodes } from "../../../protocols/core/index.ts";
import { naiveVotePhrases, plainMajority, type NaiveVote } from "../../../protocols/naive-votes/index.ts";
import { agreement } from "../../../protocols/properties/index.ts";
import { simulate } from "../../../engine/sim/index.ts";
import { send } from "../../../course/scenarios/effects.ts";
import { committee } from "../../../course/scenarios/index.ts";
import type { Scene } from "../../../figures/scene/index.ts";
import { submit, tenMilliseconds, withSlowLinks } from "../../../course/scenarios/schedule.ts";
import { bandra, colaba, kurla } from "../../../course/scenarios/wards.ts";

/**
 * Five validators with one vote each. Two blocks are proposed, and each is the first to reach some
 * validators.
 */
export function secondBlockScene(): Scene<NaiveVote<string>> {
  const propose = (node: number, value: string) => submit(node, { kind: "propose", value });
  const vote = { kind: "vote", round: 1, value: "block B" } as const;
  return {
    run: simulate<NaiveVote<string>>({
      protocol: plainMajority<string>({ everyone: nodes(5), askAgainAfter: null }),
      nodes: committee.slice(0, 5),
      seed: 1,
      network: withSlowLinks(
        tenMilliseconds,
        milliseconds(20),
        (from, to) => (from === kurla && to !== colaba) || (from === bandra && to === colaba),
      ),
      schedule: [propose(bandra, "block A"), propose(kurla, "block B")],
      properties: [agreement()],
      untilTime: milliseconds(200),
    }),
    title: "Two blocks are proposed at the same height, and three of five votes make one final",
    goal: "You are Andheri, an honest validator. Make sure that at most one block becomes final at this height.",
    success: "Only block A gets three votes, and all five validators accept it as final.",
    keyMoment: {
      step: "Colaba receives the proposal of “block B”",
      label: "Colaba votes for block B",
      text: "You could not see that each block had two votes besides yours, so that a second vote from you would make both final.",
    },
    you: "Andheri",
    phrases: naiveVotePhrases,
    ask: [
      {
        on: { kind: "proposal", value: "block B" },
        question:
          "You have voted for block A, but do not know whether it will get three votes. If no block does, the chain stalls. Block B is also valid. What do you do?",
        right: "Do not vote again",
        rule: "a validator votes for at most one block at each height.",
        outcomes: {
          "Vote for block B, too":
            "Each block gets three votes, one of them yours, so both become final and the chain forks.",
        },
        choices: {
          "Vote for block B, too": ({ state }) => ({ state, effects: [send(kurla, vote)] }),
        },
      },
    ],
  };
}
