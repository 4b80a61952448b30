import {
  type Transition,
  type Seat,
  type Moment,
  refuse,
  asIf,
  preserving,
  bandraBallot,
} from "../../../../course/scenarios/paxos/seats.ts";

/** Cancels the timeout too, since the proposer would otherwise stop waiting and start another ballot. */
const wait = ({ state }: Moment): Transition => ({
  state,
  effects: [{ kind: "cancel-timer", timer: "retry" }],
});

/** The step that a proposer would take if this promise reported no accepted proposal. */
const ignoreReport = ({ state, input, step }: Moment): Transition =>
  input.kind === "message" && input.message.kind === "promise"
    ? step(state, { ...input, message: { ...input.message, accepted: null } })
    : step();

/** Matches every round, so that the learner's answer also holds when Andheri retries. */
const prepareFromAndheri = { kind: "prepare", ballot: { node: 2 } };

/** For `lateCall`: two prepare requests, followed by an accept request for the lower ballot. */
export const kurlaAmongTwo: Seat = {
  title: "Bandra and Andheri want different values and cannot reach each other, so both need you.",
  goal: "You are Kurla, an acceptor. Help every proposer as far as you safely can, but never let two values be chosen.",
  success: "Only the pumps are chosen, and both proposers learn of it.",
  keyMoment: {
    step: "Andheri prepares ballot 1:2",
    label: "Andheri needs you too",
    text: "Bandra and Andheri could not hear each other, so neither could reach a quorum without you.",
  },
  you: "Kurla",
  ask: [
    {
      on: prepareFromAndheri,
      question:
        "You have promised ballot 1:0 to Bandra. Now Andheri asks you to promise ballot 1:2. What do you do?",
      right: "Promise ballot 1:2 to Andheri too",
      rule: "an acceptor promises a ballot unless it has already promised a higher one.",
      outcomes: {
        "Refuse: Bandra had my promise first":
          "Refusing is safe, but it shuts Andheri out. The drains are chosen only because Bandra stays up: had it crashed sooner, no value would ever have been chosen.",
      },
      choices: { "Refuse: Bandra had my promise first": refuse },
    },
    {
      on: { kind: "accept", ballot: bandraBallot },
      question:
        "Bandra’s accept request arrives late: “Vote for the drains at ballot 1:0.” You promised 1:0, but have since promised 1:2. What do you do?",
      right: "Refuse: I have promised ballot 1:2",
      rule: "an acceptor accepts a proposal unless it has promised a higher ballot.",
      choices: {
        "Vote for the drains: Bandra had my promise": preserving("promised", asIf({ promised: null })),
      },
    },
  ],
};

/** For `onlyWitness`: what a promise must report. */
export const kurlaAsWitness: Seat = {
  title: "You voted for the drains and have not heard from Bandra since.",
  goal: "You are Kurla, an acceptor. Help Andheri to reach a decision, without letting two values be chosen.",
  success: "Andheri adopts the drains from your report, so they remain the only chosen value.",
  you: "Kurla",
  ask: [
    {
      on: prepareFromAndheri,
      question:
        "Andheri asks you to promise ballot 1:2. You voted for the drains at ballot 1:0. How do you reply?",
      right: "Promise, and report that I voted for the drains",
      rule: "a promise reports the highest-numbered proposal that the acceptor has accepted.",
      outcomes: {
        "Refuse: I have already voted":
          "Refusing is safe, but Bandra has crashed, so Andheri has no quorum without you. It retries in vain, and never learns that the drains are chosen.",
      },
      choices: {
        "Promise, without mentioning my vote": preserving("accepted", asIf({ accepted: null })),
        "Refuse: I have already voted": refuse,
      },
    },
  ],
};

/** Also for `onlyWitness`, but from the point of view of the proposer that receives the promise. */
export const andheriWithReport: Seat = {
  title: "The same run from the proposer’s side.",
  goal: "You are Andheri, a proposer. You would like the pumps, but your goal is to reach a decision without a second value being chosen.",
  success: "You decide on the drains, which had indeed been chosen already.",
  you: "Andheri",
  ask: [
    {
      on: { kind: "promise", accepted: { value: "drains" } },
      question:
        "You want the pumps, and two of the three acceptors have promised. Your own acceptor reports no vote, Kurla reports a vote for the drains, and Bandra has not replied. What do you propose?",
      right: "The drains",
      rule: "a proposer adopts the value of the highest-numbered proposal that the promises report.",
      outcomes: {
        "Nothing yet: I wait for Bandra":
          "Waiting is safe, but Bandra has crashed and will never reply, so you wait forever and never reach a decision.",
      },
      choices: {
        "The pumps: one vote is not a majority": ignoreReport,
        "Nothing yet: I wait for Bandra": wait,
      },
    },
  ],
};

/** For `twoReports`: which of two reported votes a proposer must adopt. */
export const bandraIsBack: Seat = {
  title: "Your accept requests went unanswered, so you retry with a higher ballot.",
  goal: "You are Bandra, a proposer whose first ballot went unanswered. Reach a decision without a second value being chosen.",
  success: "You decide on the pumps, which had been chosen while you were cut off.",
  you: "Bandra",
  ask: [
    {
      on: { kind: "promise", accepted: { value: "pumps" } },
      question:
        "You lead ballot 2:0. Your own acceptor reports a vote for the drains at ballot 1:0, and Kurla reports a vote for the pumps at 1:1. What do you propose?",
      right: "The pumps",
      rule: "when the reports differ, a proposer adopts the value with the highest ballot.",
      choices: { "The drains: that vote came first": ignoreReport },
    },
  ],
};
