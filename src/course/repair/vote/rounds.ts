/** The script of "Beat the checker". In each round an attack exposes a flaw, and the learner supplies the rule that removes it. */
import type { Model, NodeId, ProtocolTypes, Script } from "../../../protocols/core/index.ts";
import { possibleMoves, withTap } from "../../../tools/board/index.ts";
import { afterOpening, movesOf, type OpeningMove } from "../../levels/puzzle.ts";
import type { Attack, Repair } from "../repair.ts";
import type { Table } from "../rule.ts";
import { voteModel, withCrashes, type Attempts } from "./model.ts";
import { andheri, bandra, colaba, dadar, kurla, voters } from "./protocol.ts";
import { rulesFrom, voteRules } from "./rules.ts";

export interface Round extends Repair {
  readonly attack: {
    readonly goal: string;
    readonly briefing: string;
    /** The position from which the learner plays the network. Without one, the checker plays. */
    readonly opening?: readonly OpeningMove[];
    /** The moves that followed this opening in 0.4.0, after which its saved games begin. */
    readonly formerMoves?: readonly OpeningMove[];
    readonly outcome: string;
    /** What to say once the learner can no longer win. */
    readonly deadEnd?: string;
  };
  /** What the vote does until the learner supplies the rule. */
  readonly missingLine: string;
  /** The attack once more, on the repaired rules. */
  readonly defence: readonly OpeningMove[];
  /** A voter that is down throughout the defence. */
  readonly crashed?: NodeId;
  /** Where the defence stops to show what a proposer knows. */
  readonly insight?: Attack["turn"];
  /** What a rule that passes has achieved. Until the last round, the protocol as a whole can still fail. */
  readonly verdict: string;
  /** The rule of lesson 02 to which this line belongs. */
  readonly term: string;
}

const flaws = {
  unsafe: "Both plans are signed.",
  stuck: "Nothing is signed, although the proposer could reach two voters.",
  rigged:
    "A proposer that is alone must get its own plan, but this one signed for a plan that nobody had asked for.",
};

const modelOf = (tables: readonly Table[], attempts: Attempts) =>
  voteModel(rulesFrom(tables, "missing"), tables.length, attempts) as unknown as Model<ProtocolTypes>;

const asks = (node: number, ...reached: number[]): readonly OpeningMove[] => [
  [node, "request"],
  [node, "question", reached],
];
const bothPropose: readonly OpeningMove[] = [
  [colaba, "request"],
  [dadar, "request"],
];
const bothHaveAsked = [...asks(colaba, bandra, kurla), ...asks(dadar, kurla, andheri)];

const script: readonly Omit<Round, "rule" | "flaws" | "modelOf">[] = [
  {
    attack: {
      goal: "Can you get both plans signed?",
      briefing:
        "In Mumbai’s city council, Colaba wants drains and Dadar wants pumps. Each signs a contract as soon as one voter agrees, and a voter votes once. You carry the messages.",
      opening: bothPropose,
      outcome: "Two contracts, and money for only one.",
      deadEnd: "Nobody is left to vote for the other plan.",
    },
    missingLine: "voters.length >= 1",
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
    defence: [
      ...bothPropose,
      [colaba, "proposal", [bandra]],
      [dadar, "proposal", [kurla]],
      [colaba, "proposal", [andheri]],
      [dadar, "proposal", [andheri]],
    ],
    verdict: "The checker can no longer get both plans signed, so it will try something else.",
    term: "learning rule",
  },
  {
    attack: {
      goal: "The checker splits the vote.",
      briefing: "It cannot get both plans signed, so it tries to keep either from being signed.",
      outcome: "Each plan has one vote, and neither can ever get a second.",
    },
    missingLine: "false",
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
    defence: [...bothPropose, [colaba, "proposal", [bandra]], [dadar, "proposal", [kurla, bandra]]],
    crashed: andheri,
    verdict:
      "The checker can no longer get you stuck. But Bandra’s first vote was counted too, and that will have a price.",
    term: "accept rule",
  },
  {
    attack: {
      goal: "Get both plans signed again.",
      briefing:
        "A plan now needs two votes, but a voter may change its vote. Deliver the messages yourself, and exploit that.",
      opening: bothPropose,
      outcome: "Both are signed, with two votes each.",
    },
    missingLine: "own",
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
    defence: [
      ...asks(colaba, bandra, kurla),
      [colaba, "proposal", [bandra, kurla]],
      ...asks(dadar, kurla, andheri),
      [dadar, "proposal", [kurla, andheri]],
    ],
    verdict:
      "Both signatures are on one contract, so the fund is spent once. But an answer can go out of date.",
    term: "value-selection rule",
  },
  {
    attack: {
      goal: "Get both signed, although both ask first.",
      briefing:
        "Each proposer now needs two answers before it proposes, and it adopts any vote that it hears of. But you decide when each message arrives.",
      opening: bothPropose,
      formerMoves: [colaba, dadar].map((node) => [node, "question", voters]),
      outcome: "Both are signed, although both had asked first.",
      deadEnd:
        "The second proposer heard of a vote, so both now back one plan. Could it have asked before anybody voted?",
    },
    missingLine: "true",
    question: "When may a voter vote?",
    ifNegated: "Your line says when to refuse. It has to give true when the voter may vote, so negate it.",
    briefing:
      "A voter answered Dadar, and then voted for Colaba after all, which made its answer false. To tell old from new, we now number the attempts as they begin. A vote counts as an answer too.",
    legend:
      "`attempt` and `plan` are the proposal’s. `answered` is the highest attempt that the voter has answered or voted in, or 0. `vote` is its last vote, `{ attempt, plan }`, or `null`. Give `true` to vote, or `false` to refuse.",
    cards: [
      {
        words: "Always, unless it has voted in a newer attempt.",
        line: "!vote || attempt > vote.attempt",
        reply:
          "When Colaba’s proposal arrived, Kurla had answered attempt 2, but had not yet voted in it. That answer misled Dadar.",
      },
      {
        words: "Always, unless it has answered a newer attempt.",
        line: "attempt >= answered",
        reply:
          "An answer is now a promise not to vote in any older attempt, so what a proposer has been told stays true.",
      },
      {
        words: "Only in an attempt newer than all it has answered.",
        line: "attempt > answered",
        reply: "Every attempt asks before it proposes, so its own question shuts it out.",
      },
      {
        words: "Only once, and not after answering a newer attempt.",
        line: "!vote && attempt >= answered",
        reply: "Bandra’s one old vote now blocks even the same plan.",
      },
    ],
    defence: [...bothHaveAsked, [colaba, "proposal", [bandra, kurla]], [dadar, "proposal", [kurla, andheri]]],
    verdict: "This rule is right too, but one rule is still missing.",
    term: "accept rule",
  },
  {
    attack: {
      goal: "The checker has one trick left.",
      briefing:
        "A proposer that gets too few votes tries again with a new number. Your rules do not yet say what to do if it then hears of two different votes, so for now it follows the first answer.",
      outcome: "The pumps had already won, but Colaba followed a stray vote for the drains.",
    },
    missingLine: "a.plan",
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
    defence: [
      ...asks(colaba, bandra, kurla),
      [colaba, "proposal", [bandra]],
      ...asks(dadar, kurla, andheri),
      [dadar, "proposal", [kurla, andheri]],
      ...asks(colaba, bandra, kurla),
      [colaba, "proposal", [bandra, kurla]],
    ],
    insight: {
      after: 12,
      node: colaba,
      text: "Had #1 won, #2 would have backed the drains too. So only the pumps may have won.",
    },
    verdict:
      "Both signatures are for the pumps, so the fund is spent once. Can any other order of the messages beat your rules?",
    term: "value-selection rule",
  },
];

export const rounds: readonly Round[] = script.map((round, index) => ({
  ...round,
  rule: voteRules[index]!,
  flaws,
  modelOf: (tables, attempts) => withCrashes(modelOf(tables, attempts)),
}));

/** The position in which the learner attacks their rules so far. */
export const positionAfter = (
  tables: readonly Table[],
  opening: readonly OpeningMove[],
): Model<ProtocolTypes> => afterOpening(modelOf(tables, [[1], [2]]), opening);

/** The moves that the learner has saved in a round's attack, as far as they are possible. */
export function resumedAttack(
  tables: readonly Table[],
  saved: readonly Script<ProtocolTypes>[],
): readonly Script<ProtocolTypes>[] {
  const { opening, formerMoves } = rounds[tables.length]!.attack;
  const model = positionAfter(tables, opening!);
  const moves = possibleMoves(model, saved);
  if (moves.length > 0 || formerMoves === undefined) return moves;
  const migrated = possibleMoves(model, [
    ...movesOf(model, formerMoves.flatMap(oneByOne)).reduce(withTap<ProtocolTypes>, []),
    ...saved,
  ]);
  return migrated.length > formerMoves.length ? migrated : [];
}

const oneByOne = ([node, kind, receivers]: OpeningMove): readonly OpeningMove[] =>
  receivers?.map((to) => [node, kind, [to]]) ?? [[node, kind]];

/** The run in which the last of the learner's rules stops its round's attack. */
export function defenceWith(tables: readonly Table[]) {
  const model = withCrashes(modelOf(tables, [[1, 3], [2]]));
  const { defence, crashed } = rounds[tables.length - 1]!;
  const crash = crashed === undefined ? [] : [[{ kind: "crash", node: crashed } as const]];
  const taps: readonly Script<ProtocolTypes>[] = [...crash, ...movesOf(model, defence.flatMap(oneByOne))];
  return { model, taps };
}

/** A model of a round's attack, drawn with what its repair introduces, such as the numbers of attempts. */
export const drawnForRepair = (
  model: Model<ProtocolTypes>,
  tables: readonly Table[],
): Model<ProtocolTypes> => ({
  ...model,
  phrases: voteModel(rulesFrom(tables, "missing"), tables.length + 1, [[], []]).phrases as never,
});

/** What the checker has searched before it gives up. */
export const coverageOf = (states: number): string =>
  "The checker has tried every order of the messages in three attempts, by Colaba, Dadar and Colaba again. " +
  `Your rules held in all ${states.toLocaleString("en")} situations.`;
