import { unchanged, type Transition as AnyTransition } from "../../../protocols/core/index.ts";
import type { Message, SingleDecree } from "../../../protocols/single-decree/index.ts";
import { send } from "../effects.ts";
import type { Moment as AnyMoment, Scene } from "../../../figures/scene/index.ts";

type V = SingleDecree<string>;
export type Transition = AnyTransition<V>;

/**
 * A scene without its run: which node the learner plays, and the questions. Use it as `player(run, seat)`.
 */
export type Seat = Omit<Scene<V>, "run">;

export type Moment = AnyMoment<V>;

type AcceptorState = V["state"]["acceptor"];

export const refuse = ({ state, input }: Moment): Transition => {
  if (input.kind !== "message") return unchanged(state);
  const { ballot } = input.message;
  const message: Message<string> = { kind: "nack", ballot, promised: state.acceptor.promised ?? ballot };
  return { state, effects: [send(input.from, message)] };
};

/** Builds the step that the node would take if `overrides` replaced those fields of its acceptor state. */
export const asIf =
  (overrides: Partial<AcceptorState>) =>
  ({ state, step }: Moment): Transition =>
    step({ ...state, acceptor: { ...state.acceptor, ...overrides } });

/** Takes the step `by`, but leaves one field of the acceptor state unchanged, both in memory and on disk. */
export const preserving =
  (part: keyof AcceptorState, by: (moment: Moment) => Transition) =>
  (moment: Moment): Transition => {
    const { state, effects } = by(moment);
    const acceptor = { ...state.acceptor, [part]: moment.state.acceptor[part] };
    return {
      state: { ...state, acceptor },
      effects: effects.map((effect) =>
        effect.kind === "persist" ? { ...effect, value: { ...effect.value, acceptor } } : effect,
      ),
    };
  };

export const bandraBallot = { round: 1, node: 0 };
const andheriBallot = { round: 1, node: 2 };

/** For `unaskedVoter`: accepting a proposal also raises the acceptor's promise. */
export const bandraWasNotAsked: Seat = {
  title: "Andheri’s prepare request to you was lost, but its accept request arrives.",
  goal: "You are Bandra’s acceptor. Vote whenever you safely can, but never let two values be chosen.",
  success: "Your vote gets the pumps chosen, and they remain the only chosen value.",
  keyMoment: {
    step: "Andheri receives the promise for ballot 1:2",
    label: "Andheri completes phase 1",
    text: "Andheri had completed phase 1 with Kurla's promise, while Bandra, which never saw that prepare, was still running ballot 1:0.",
  },
  you: "Bandra",
  ask: [
    {
      on: { kind: "accept", ballot: andheriBallot },
      question:
        "Andheri asks you to vote for the pumps at ballot 1:2. So far you have promised 1:0 and have never voted. What do you do?",
      right: "Vote for the pumps, and raise my promise to 1:2",
      rule: "accepting a proposal also counts as promising its ballot.",
      outcomes: {
        "Refuse the pumps, and wait for a prepare for 1:2":
          "Refusing is safe, but it wastes a ballot that your vote would have completed, and phase 1 has to be run all over again.",
      },
      choices: {
        "Vote for the pumps, and leave my promise at 1:0": preserving("promised", ({ step }) => step()),
        "Refuse the pumps, and wait for a prepare for 1:2": refuse,
      },
    },
    {
      on: { kind: "accept", ballot: bandraBallot },
      question:
        "Kurla’s delayed promise has arrived, so your own proposer asks every acceptor, including you, to vote for the drains at ballot 1:0. You have promised 1:2. What do you do?",
      right: "Refuse: I have promised 1:2",
      rule: "an acceptor refuses any ballot below its promise, even one from its own node.",
      choices: {
        "Vote for the drains: they are my own value": asIf({ promised: null }),
      },
    },
  ],
};
