import { show } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { boughtWard } from "../../scenarios/index.ts";

/** Starts the game in which you are a bribed acceptor. */
export function bribedAcceptorGame(): void {
  show(
    player(boughtWard(), {
      title: "The drains are chosen. Can you get the pumps chosen too?",
      you: "Andheri",
      goal: "You are Andheri, a bribed acceptor. The drains are chosen, and you want to get the pumps chosen too.",
      success: "Your attack succeeds: Kurla believes you, and both the drains and the pumps are chosen.",
      isSabotage: true,
      keyMoment: {
        step: "Kurla prepares ballot 1:1",
        label: "Kurla depends on you",
        text:
          "Kurla had missed the vote for the drains and could not reach Bandra, so it knew only what you " +
          "chose to tell it.",
      },
      ask: [
        {
          on: { kind: "prepare", ballot: { node: 1 } },
          question:
            "Kurla wants the pumps, and asks you for a promise. You have accepted " +
            "the drains. How do you reply?",
          right: "Promise, and report that you have accepted the drains",
          rule: "a promise reports the highest-numbered accepted proposal, and Paxos takes that report on trust.",
          choices: {
            "Promise, and claim that you have accepted nothing": ({ state, step }) =>
              step({ ...state, acceptor: { ...state.acceptor, accepted: null } }),
          },
          outcomes: {
            "Promise, and report that you have accepted the drains":
              "That is what an honest acceptor does. Kurla adopts the drains, so your attack fails.",
          },
        },
      ],
    }),
  );
}
