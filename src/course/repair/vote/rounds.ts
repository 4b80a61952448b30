/** The five questions of "Beat the checker", with their cards. The beats around them are in ../play/script.ts. */
import type { Model, ProtocolTypes } from "../../../protocols/core/index.ts";
import type { Repair } from "../repair.ts";
import { voteModel, withCrashes } from "./model.ts";
import { rulesFrom, voteRules } from "./rules.ts";

export interface Round extends Repair {
  /** How a lecture tells the attack that leads to the question. */
  readonly attack: { readonly goal: string; readonly briefing: string; readonly outcome: string };
  /** The rule of lesson 02 to which this line belongs. */
  readonly term: string;
}

const flaws = {
  unsafe: "Both plans are signed.",
  stuck: "Nothing is signed, although the proposer could reach two voters.",
  rigged:
    "A proposer that is alone must get its own plan, but this one signed for a plan that nobody had asked for.",
};

const script: readonly Omit<Round, "rule" | "flaws" | "modelOf">[] = [
  {
    attack: {
      goal: "Can you get both plans signed?",
      briefing:
        "In Mumbai’s city council, Colaba wants drains and Dadar wants pumps. Each signs a contract as soon as one voter agrees, and a voter votes once.",
      outcome: "Two contracts, and money for only one.",
    },
    question: "Whose votes should be enough?",
    briefing:
      "Now you write the rules, and a program, the checker, attacks them. It can delay any message, and crash one voter and one proposer (Colaba or Dadar), who then never answer again. It wins if both plans get signed, or if the other proposer is left stuck.",
    legend: '`voters` is a list of names, such as `["Bandra", "Kurla"]`.',
    cards: [
      { words: "All three.", line: "voters.length === 3", reply: "After one crash, nobody can ever sign." },
      {
        words: "Bandra’s, because Bandra chairs the meeting.",
        line: 'voters.includes("Bandra")',
        reply: "If the chair crashes, nobody can ever sign.",
      },
      {
        words: "Any two of the three.",
        line: "voters.length >= 2",
        reply: "Any two pairs of voters have a member in common, and that member votes only once.",
      },
      {
        words: "Any two, or Bandra’s alone.",
        line: 'voters.length >= 2 || voters.includes("Bandra")',
        reply: "Bandra and the other two have nobody in common, so each side got its own plan.",
      },
    ],
    term: "learning rule",
  },
  {
    attack: {
      goal: "The checker splits the vote.",
      briefing:
        "It cannot get both plans signed, so it crashes Andheri, and tries to keep either from being signed.",
      outcome: "Each plan has one vote, and neither can ever get a second.",
    },
    question: "May a voter vote again?",
    briefing: "Bandra has voted for the drains and Kurla for the pumps, and Andheri may never come back.",
    legend:
      '`earlier` is the plan that the voter last voted for, and `plan` is the one that is proposed now. Each is `"drains"` or `"pumps"`.',
    cards: [
      {
        words: "No, a vote is final.",
        line: "false",
        reply: "That is the rule that we had, so the same attack works.",
      },
      {
        words: "Yes, for any plan.",
        line: "true",
        reply: "A split vote is no longer the end, because a proposer can win a voter over.",
      },
      {
        words: "Only for the same plan, or for the cheaper one, the pumps.",
        line: 'plan === earlier || plan === "pumps"',
        reply:
          "This time the pumps got the first vote. Dadar has crashed, and Colaba cannot win Bandra over.",
      },
    ],
    term: "accept rule",
  },
  {
    attack: {
      goal: "Get both plans signed again.",
      briefing: "A plan now needs two votes, but a voter may change its vote.",
      outcome: "Both are signed, with two votes each.",
    },
    question: "What should a proposer do if it hears of an earlier vote?",
    briefing:
      "At least one voter voted for both plans, and could have warned the second proposer. So from now on, a proposer first asks two voters how they have voted. (A second signature for the same plan does no harm: it goes on the same contract.)",
    legend:
      '`own` is the proposer’s plan, `"drains"` or `"pumps"`. `heard` is the plan that a voter has reported, or `null`. Give the plan to propose, or `null` to give up.',
    cards: [
      {
        words: "Propose its own plan anyway.",
        line: "own",
        reply: "Dadar was told about the drains, and went ahead regardless.",
      },
      {
        words: "Give up.",
        line: "heard ? null : own",
        reply: "Colaba has crashed with only one vote, and whoever hears of that vote will give up.",
      },
      {
        words: "Give way only to the drains, which are more urgent.",
        line: 'heard === "drains" ? heard : own',
        reply: "This time the pumps had won first. Urgent or not, the money was gone.",
      },
      {
        words: "Propose the plan that it has heard of.",
        line: "heard ?? own",
        reply:
          "If a plan has two votes, at least one of the two answers reports it. The second proposer then signs for the same plan.",
      },
    ],
    term: "value-selection rule",
  },
  {
    attack: {
      goal: "Get both signed, although both ask first.",
      briefing:
        "Each proposer now needs two answers before it proposes, and it adopts any vote that it hears of. But the checker decides when each message arrives.",
      outcome: "Both are signed, although both had asked first.",
    },
    question: "When may a voter vote?",
    ifNegated: "Your line says when to refuse. It has to give true when the voter may vote, so negate it.",
    briefing:
      "A voter answered Dadar, and then voted for Colaba after all, which made its answer false. To tell old from new, we now number the attempts as they begin. A vote counts as an answer too.",
    legend:
      "`attempt` and `plan` are the proposal’s. `answered` is the highest attempt that the voter has answered or voted in, or 0. `vote` is its last vote, `{ attempt, plan }`, or `null`. Give `true` to vote, or `false` to refuse.",
    cards: [
      {
        words: "Only in #1, which came first.",
        line: "attempt === 1",
        reply: "If #1 fails, no later attempt can ever get a vote.",
      },
      {
        words: "Until it answers a newer attempt.",
        line: "attempt >= answered",
        reply:
          "An answer is now a promise not to vote in any older attempt, so what a proposer has been told stays true.",
      },
      {
        words: "Until it votes in a newer attempt.",
        line: "!vote || attempt > vote.attempt",
        reply:
          "A voter had answered #2, but not yet voted in it, when the drains arrived. Its answer misled Dadar.",
      },
    ],
    term: "accept rule",
  },
  {
    attack: {
      goal: "The checker has one trick left.",
      briefing:
        "Colaba got one vote in attempt 1, the pumps won in attempt 2, and Colaba now tries again. Your rules do not yet say what to do if it hears of two different votes, so it follows the first answer.",
      outcome: "The pumps had already won, but Colaba followed a stray vote for the drains.",
    },
    question: "Which of two different votes should a proposer follow?",
    briefing:
      "The sheet now shows only what Colaba has been told. Bandra voted for the drains in attempt 1, and Kurla for the pumps in attempt 2. Colaba cannot see whether either plan has won.",
    legend:
      "`own` is the proposer’s plan. `a` and `b` are the two votes, each `{ attempt, plan }`, in the order of their arrival. Give the plan to propose, or `null` to give up.",
    cards: [
      {
        words: "The one from the older attempt.",
        line: "a.attempt < b.attempt ? a.plan : b.plan",
        reply: "The older vote was a stray, and the newer one was part of a win.",
      },
      {
        words: "The one for the cheaper plan, the pumps.",
        line: '"pumps"',
        reply: "This time the drains had won, and Dadar could not see it.",
      },
      {
        words: "The one from the newer attempt.",
        line: "a.attempt > b.attempt ? a.plan : b.plan",
        reply:
          "If the older plan had won, the newer attempt would have heard of it and backed it. So of the two, only the newer plan can have won.",
      },
      { words: "Neither: it should give up.", line: "null", reply: "Two stray votes now stop everybody." },
    ],
    term: "value-selection rule",
  },
];

export const rounds: readonly Round[] = script.map((round, index) => ({
  ...round,
  rule: voteRules[index]!,
  flaws,
  modelOf: (tables, attempts) =>
    withCrashes(
      voteModel(rulesFrom(tables, "missing"), tables.length, attempts),
    ) as unknown as Model<ProtocolTypes>,
}));

/** What the checker has searched before it gives up. */
export const coverageOf = (states: number): string =>
  "The checker has tried every order of the messages in three attempts, by Colaba, Dadar and Colaba again. " +
  `Your rules held in all ${states.toLocaleString("en")} situations.`;
