import { show } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { powerCut, restartedProposer, soundEvening, strangeEvening } from "../../scenarios/index.ts";

/** Starts the game in which you are an acceptor with a slow disk. */
export function slowDiskGame(): void {
  show(
    player(powerCut({ strikes: "as it writes" }), {
      title: "Your disk is slow.",
      you: "Kurla",
      goal: "You are Kurla, an acceptor that may lose power at any moment. Never let two values be chosen.",
      success:
        "The power fails before you have replied, so nobody relies on the promise that you forget, and only " +
        "the drains are chosen.",
      ask: [
        {
          on: { kind: "prepare", ballot: { round: 1, node: 2 } },
          question: "Andheri asks you to promise ballot 1:2. What do you do?",
          right: "Write, then reply: Andheri can afford to wait",
          rule: "a promise must be on stable storage before it is sent.",
          choices: {
            "Reply, then write: it is all one step anyway": ({ step }) => ({
              ...step(),
              effects: [...step().effects].reverse(),
            }),
          },
        },
      ],
    }),
  );
}

/** Starts the game in which you are a proposer that has just restarted. */
export function restartedProposerGame(): void {
  show(
    player(restartedProposer(), {
      title: "You restart, and a new request arrives.",
      you: "Bandra",
      goal:
        "You are Bandra, a proposer that has just restarted. Reach a decision without two values being " +
        "chosen.",
      success:
        "Your new ballot shuts out the old request that was still in flight, and only the pumps are chosen.",
      keyMoment: {
        step: "it proposes “drains”",
        label: "you propose the drains",
        text:
          "Before the crash you had proposed the drains at ballot 1:0, and those requests were still in " +
          "flight, although you no longer knew of them.",
      },
      ask: [
        {
          on: { kind: "propose", value: "pumps" },
          question:
            "A client wants the pumps. Your disk shows that you started ballot 1:0, and that your own acceptor " +
            "promised it but never voted. Which ballot do you use?",
          right: "2:0, because 1:0 may have a value already",
          rule: "a proposer never reuses a ballot, even after a crash.",
          choices: {
            "1:0, because I never got as far as voting": ({ state, step }) =>
              step({ ...state, proposer: { ...state.proposer, highest: null } }),
          },
        },
      ],
    }),
  );
}

/** Shows a run in which you look for the one step that breaks a rule. */
export function brokenRuleRiddle(): void {
  show(
    player(strangeEvening(), {
      title: "Two values are chosen. Which step breaks a rule?",
      diagnose: soundEvening,
    }),
  );
}
