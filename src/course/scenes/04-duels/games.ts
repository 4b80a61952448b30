import { show } from "../../../figures/index.ts";
import { player } from "../../../figures/player/index.ts";
import { refusedProposer } from "../../scenarios/index.ts";

const backOff = "Start a higher ballot in 25 ms";
const retry = "Start a higher ballot immediately";
const giveUp = "Leave the decision to Kurla";

/** Starts Monday's game, in which you are a proposer that receives a nack. */
export function mondayGame(): void {
  showNackGame("Monday: you want the drains", "goes on", {
    [backOff]: "Kurla finishes while you wait, and everybody decides on the pumps.",
    [retry]:
      "You pre-empt Kurla just before it would have finished, and it pre-empts you in turn. " +
      "The duel never ends, and nothing is decided.",
    [giveUp]: "Kurla finishes, but you were lucky: had it crashed, nobody would have been left to propose.",
  });
}

/** Starts Tuesday's game, in which you receive a nack again. */
export function tuesdayGame(): void {
  showNackGame("Tuesday: you want the drains", "fails", {
    [backOff]: "Kurla has crashed, so your next ballot meets no rival and gets the drains decided.",
    [retry]:
      "The drains are decided, but only because Kurla has crashed. Had it been up, you would have pre-empted it.",
    [giveUp]: "Kurla has crashed and you have given up, so no value is ever decided.",
  });
}

/** The two games look the same until the learner has answered, and differ only in what the rival does next. */
function showNackGame(
  title: string,
  rival: "goes on" | "fails",
  outcomes: Readonly<Record<string, string>>,
): void {
  const now = { min: 0, max: 0 };
  show(
    player(refusedProposer(rival), {
      title,
      nodes: ["Bandra", "Kurla", "Bhandup"],
      you: "Bandra",
      goal: "You are Bandra, a proposer. Make sure that a value is decided, whether or not your rival Kurla stays up.",
      keyMoment: {
        step: "Kurla prepares ballot 1:1",
        label: "Kurla starts ballot 1:1",
        text:
          "Kurla's prepare was the last that you had heard from it, so you could not tell whether it " +
          "would finish its ballot.",
      },
      ask: [
        {
          on: { kind: "nack" },
          question:
            "Your own acceptor refuses, because it has promised Kurla's higher ballot. What do you do?",
          right: backOff,
          rule: "after a nack, wait long enough for the other proposer to finish, and then retry.",
          choices: {
            [retry]: ({ step }) => ({
              ...step(),
              effects: step().effects.map((effect) =>
                effect.kind === "set-timer" ? { ...effect, after: now } : effect,
              ),
            }),
            [giveUp]: ({ state }) => ({ state, effects: [] }),
          },
          outcomes,
        },
      ],
    }),
  );
}
