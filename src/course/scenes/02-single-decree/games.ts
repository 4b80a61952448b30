import { show } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { milliseconds } from "../../../protocols/core/index.ts";
import { propose } from "../../../protocols/single-decree/index.ts";
import { paxosRun } from "../../listings/index.ts";
import { crash } from "../../scenarios/index.ts";

/** Starts the game in which you are an acceptor that has already voted. */
export function witnessGame(): void {
  const onlyWitness = paxosRun(3, {
    schedule: [
      { at: 0, action: { kind: "cut", label: "link failure", from: [0], to: [2] } },
      { at: 0, action: { kind: "cut", label: "link failure, reverse direction", from: [2], to: [0] } },
      propose(0, "drains"),
      crash(0, milliseconds(35)),
      propose(2, "pumps", milliseconds(45)),
    ],
  });
  show(
    player(onlyWitness, {
      title: "You voted for the drains and have not heard from Bandra since.",
      you: "Kurla",
      goal: "You are Kurla, an acceptor. Help Andheri to reach a decision, without letting two values be chosen.",
      success: "Andheri decides on the drains, which have now been chosen at two ballots.",
      ask: [
        {
          on: { kind: "prepare", ballot: { node: 2 } },
          question:
            "You voted for the drains at ballot 1:0. Andheri asks you to promise ballot 1:2. What do you do?",
          right: "Promise, and report my vote at 1:0",
          rule: "a promise reports the highest-numbered proposal that the acceptor has accepted.",
          choices: {
            "Promise, and start 1:2 with no vote": ({ state, step }) => step({ ...state, accepted: null }),
            "Stay out until ballot 1:0 has ended": ({ state }) => ({ state, effects: [] }),
          },
          outcomes: {
            "Stay out until ballot 1:0 has ended":
              "That is safe, but Bandra has crashed, so nobody will tell you how its ballot ended. Andheri has no quorum without you.",
          },
        },
        {
          on: { kind: "accept", ballot: { node: 2 } },
          question: "Andheri now asks you to accept the drains at ballot 1:2. What do you do?",
          right: "Vote again: this is a different ballot",
          rule: "an acceptor accepts a proposal unless it has promised a higher ballot.",
          choices: { "Ignore it: my vote must not count twice": ({ state }) => ({ state, effects: [] }) },
          outcomes: {
            "Ignore it: my vote must not count twice":
              "That is safe, but Andheri needs two votes at its own ballot. It gets only one, and never learns the decision.",
          },
        },
      ],
    }),
  );
}
