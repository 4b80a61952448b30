/** The beats of the five rounds. The player breaks the rules so far, supplies the next rule, and tries the same trick on it. */
import { runOf } from "../../../tools/board/index.ts";
import type { Table } from "../rule.ts";
import { lastCallerModel, voteModel, withCrashes } from "../vote/model.ts";
import { andheri, bandra, colaba, dadar, kurla } from "../vote/protocol.ts";
import { rulesFrom } from "../vote/rules.ts";
import { bothSigned, canEnd, oneSigned, startingWith, type Beat, type BeatWords, type Move } from "./beat.ts";
import type { Position, Test } from "./position.ts";

interface ScriptedBeat extends BeatWords {
  readonly opening: readonly Move[];
  /** An idea that the checker lends to the rules so far, for this beat alone. */
  readonly lends?: "questions" | "last caller";
  readonly hindsight?: readonly Move[];
}

interface ScriptedRound {
  /** The attack, and any beat that leads from it to the idea of the rule. */
  readonly before: readonly ScriptedBeat[];
  /** What the checker says beside the cards. */
  readonly intro: string;
  readonly test: Omit<ScriptedBeat, "onward">;
  /** The rule's name on its sandbag. */
  readonly sandbag: string;
}

export const bothBegin: readonly Move[] = [
  [colaba, "begins"],
  [dadar, "begins"],
];
const colabaHasAsked: readonly Move[] = [...bothBegin, [colaba, "question", bandra, kurla]];
const drainsSigned: readonly Move[] = [...colabaHasAsked, [colaba, "proposal", bandra, kurla]];
export const strayVote: readonly Move[] = [...colabaHasAsked, [colaba, "proposal", bandra]];
const colabaRetries: readonly Move[] = [
  ...strayVote,
  [dadar, "question", kurla, andheri],
  [dadar, "proposal", kurla, andheri],
  [colaba, "begins"],
];
const twoAnswers: readonly Move[] = [...colabaRetries, [colaba, "question", bandra, kurla]];

const signedTwice: Test = ({ signed, signatures }) => signed.length === 1 && signatures.length === 2;
const dadarHasAnswers: Test = (facts) => !facts.dadar.isAsking;
const stopped = "That trick is stopped.";

const script: readonly ScriptedRound[] = [
  {
    before: [
      {
        opening: bothBegin,
        goal: "Can you get both plans signed?",
        says: "In Mumbai’s city council, Colaba wants drains and Dadar wants pumps. Each signs a contract as soon as one voter agrees, and a voter votes once. You carry the messages.",
        aim: bothSigned,
        turns: [{ when: oneSigned, goal: "One is signed. Now get the other." }],
        result: "Both plans signed.",
        verdict: "You broke the vote.",
        moral: "Two contracts, and money for only one. Mumbai is ₹300 crore short.",
        onward: "Repair it",
      },
    ],
    intro:
      "I’m the checker. Give me a rule, and I’ll delay messages and crash people until both plans are signed, or neither.",
    test: {
      opening: bothBegin,
      goal: "Get both plans signed.",
      says: "Now attack your own rule. If you can’t break it, it has earned a sandbag.",
      aim: bothSigned,
      bounces: (facts) => oneSigned(facts) && facts.refused.length > 0,
      turns: [
        { when: oneSigned, says: "One down!", mood: "glad", goal: "One is signed. Now get the other." },
      ],
      result: "Only one plan gets two.",
      verdict: stopped,
      moral: "Any two pairs share a voter, and that voter votes only once. Hmph.",
    },
    sandbag: "two votes",
  },
  {
    before: [
      {
        opening: [[andheri, "crashes"], ...bothBegin],
        goal: "Now jam the vote. Let neither plan win.",
        says: "I’ve crashed Andheri, who may never come back. You do the rest.",
        aim: ({ isJammed }) => isJammed(),
        deadEnd: "Signed? I wanted a tie.",
        result: "A tie, forever.",
        verdict: "You jammed it.",
        moral: "Nobody signs, and the water rises. Lovely.",
        onward: "Repair it",
      },
    ],
    intro: "Each plan has one vote, and the third voter may never come back.",
    test: {
      opening: [[andheri, "crashes"], ...bothBegin, [colaba, "proposal", bandra], [dadar, "proposal", kurla]],
      goal: "Get either plan signed.",
      says: "The same tie, with your rule. Go on, try.",
      aim: oneSigned,
      result: "The tie is broken.",
      verdict: "That jam is cleared.",
      moral: "But the first vote was counted too, and cannot be taken back. I have an idea…",
    },
    sandbag: "vote again",
  },
  {
    before: [
      {
        opening: bothBegin,
        goal: "Get both plans signed again.",
        says: "A plan needs two votes, but a voter may now vote twice. Use that.",
        aim: bothSigned,
        result: "One voter backed both.",
        verdict: "You broke it.",
        moral: "That voter knew about the first plan, and nobody asked!",
        onward: "Make them ask first",
      },
      {
        opening: drainsSigned,
        lends: "questions",
        goal: "Keep the drains secret from Dadar.",
        says: "Before it proposes, Dadar must now ask two voters how they have voted. You pick which two.",
        aim: (facts) => dadarHasAnswers(facts) && facts.dadar.answers.every(({ vote }) => vote === null),
        bounces: dadarHasAnswers,
        turns: [
          {
            when: (facts) => facts.dadar.answers.length > 0,
            says: "A bracket marks a voter that has answered. Dadar needs one more.",
          },
        ],
        result: "The secret is out.",
        verdict: "Any two would tell.",
        moral: "Two have voted and two are asked, so at least one is in both pairs.",
        onward: "Use that",
      },
    ],
    intro: "Dadar has heard of a vote for the drains, but still wants the pumps.",
    test: {
      opening: [...drainsSigned, [dadar, "question", andheri]],
      goal: "Get both plans signed.",
      says: "Attack your own rule. The drains are signed, and Dadar needs one more answer.",
      aim: bothSigned,
      bounces: signedTwice,
      turns: [
        {
          when: dadarHasAnswers,
          says: "What? Where did my pumps go?",
          mood: "shocked",
          goal: "Dadar now backs the drains. Deliver them.",
        },
      ],
      result: "Two signatures, one plan.",
      verdict: stopped,
      moral: "They go on one contract, so the fund pays once. Asking works… while the answers stay true.",
    },
    sandbag: "ask, adopt",
  },
  {
    before: [
      {
        opening: colabaHasAsked,
        goal: "Both ask first. Get both signed anyway.",
        says: "You decide when each message arrives, and timing is everything.",
        aim: bothSigned,
        deadEnd: "Now the second proposer is bound to hear of a vote. What if it had asked earlier?",
        result: "An answer went stale.",
        verdict: "You broke it.",
        moral:
          "A voter said “I have not voted”, and then voted! What if it stayed loyal to whoever had asked it last?",
        onward: "Try that",
      },
      {
        opening: [
          ...bothBegin,
          [colaba, "question", bandra, andheri],
          [dadar, "question", kurla, andheri],
          [dadar, "proposal", kurla, andheri],
        ],
        lends: "last caller",
        goal: "The pumps are signed. Get the drains signed too.",
        says: "A voter now votes only for whoever asked it last. But one of Colaba’s old questions is still on its way…",
        aim: bothSigned,
        turns: [
          {
            when: (facts) => facts.lateAnswers > 0,
            says: "Colaba has proposed already, so that answer changes nothing. But now Kurla listens to Colaba!",
            mood: "glad",
          },
        ],
        result: "The old question came last.",
        verdict: "Who is really newer?",
        moral:
          "Kurla could not tell that Colaba had begun before Dadar. Nothing on a message says how old it is.",
        onward: "Number the attempts",
      },
    ],
    intro:
      "Each attempt now carries a number of its own. No clock is needed: everybody counts #2 as newer than #1.",
    test: {
      opening: colabaHasAsked,
      goal: "Let Dadar ask. Then get both plans signed.",
      says: "Attack your own rule, with the trick that worked a minute ago.",
      aim: bothSigned,
      bounces: (facts) => oneSigned(facts) && facts.refused.length > 0 && facts.dadar.proposed === "pumps",
      turns: [
        {
          when: (facts) => facts.dadar.answers.length > 0,
          says: "Hey! Answering #2 shuts the door on #1.",
          mood: "shocked",
        },
        { when: oneSigned, says: "One down!", mood: "glad", goal: "One is signed. Now deliver the drains." },
        {
          when: ({ refused }) => refused.length > 0,
          says: "It bounced off!",
          mood: "shocked",
          goal: "Refused. Sign what you still can.",
        },
      ],
      deadEnd: "Dadar would hear of that vote, and adopt it. Your trick was to let Dadar ask first.",
      result: "The old proposal bounced.",
      verdict: stopped,
      moral:
        "An answer is now a promise to refuse older attempts, and a vote counts as an answer too. I have one trick left.",
    },
    sandbag: "no late votes",
  },
  {
    before: [
      {
        opening: colabaRetries,
        goal: "The pumps won. Fool Colaba into signing the drains.",
        says: "Colaba got one vote in #1, and tries again as #3. If it hears of two different votes, it follows the first.",
        aim: bothSigned,
        deadEnd: "It will follow the pumps now. Who would tell it “drains” first?",
        result: "It followed a stray vote.",
        verdict: "You broke it.",
        moral: "It heard of two votes, and believed the wrong one. Could it have known better?",
        onward: "See what Colaba saw",
      },
      {
        opening: strayVote,
        hindsight: twoAnswers,
        goal: "Could the drains have won #1? Fill in a “?”.",
        says: "This is all that Colaba was told. Give the drains a second vote, and we’ll replay that past.",
        aim: (facts) => facts.signed.includes("drains") && facts.dadar.proposed === "pumps",
        bounces: (facts) => oneSigned(facts) && dadarHasAnswers(facts),
        turns: [
          {
            when: oneSigned,
            says: "Suppose that the drains won #1. We know that Dadar then proposed the pumps. Can you make that happen?",
            goal: "Now get Dadar to propose the pumps.",
          },
        ],
        result: "In this past, #2 says drains.",
        verdict: "The real #2 said pumps.",
        moral:
          "So this past never happened: had #1 won, #2 would have copied it. And the promises to #2 have closed #1 for good.",
        onward: "Use that",
      },
    ],
    intro: "Back to what Colaba was told. It must not go against a plan that may have won.",
    test: {
      opening: [...colabaRetries, [colaba, "question", bandra]],
      goal: "Get both plans signed.",
      says: "Attack your own rule. Colaba has heard “drains” first, as before.",
      aim: bothSigned,
      bounces: signedTwice,
      turns: [
        {
          when: (facts) => !facts.colaba.isAsking,
          says: "No! It followed #2.",
          mood: "shocked",
          goal: "Colaba now backs the pumps. Deliver them.",
        },
      ],
      result: "Pumps, and pumps again.",
      verdict: stopped,
      moral:
        "Had the older plan won, the newer attempt would have copied it. I’m out of tricks, so I’ll have to search.",
    },
    sandbag: "newest vote",
  },
];

export const sandbags: readonly string[] = script.map(({ sandbag }) => sandbag);

function beatOf(
  { opening, lends, hindsight, ...words }: ScriptedBeat,
  kind: Beat["kind"],
  tables: readonly Table[],
): Beat {
  const rules = rulesFrom(tables, "missing");
  const modelFor = (moves: readonly Move[]) => {
    const attempts = [moves.filter(([, move]) => move === "begins").length > 2 ? [1, 3] : [1], [2]];
    const ruleCount = tables.length + Number(lends === "questions");
    const model = lends === "last caller" ? lastCallerModel(rules) : voteModel(rules, ruleCount, attempts);
    return startingWith(withCrashes(model), moves);
  };
  return {
    ...words,
    kind,
    model: modelFor(opening),
    ...(hindsight && { hindsight: runOf(modelFor(hindsight)) }),
  };
}

/** The attack on the player's rules so far. An unusual rule may have stopped it already. */
export const attackOn = (tables: readonly Table[]): Beat =>
  beatOf(script[tables.length]!.before[0]!, "attack", tables);

/** The beats that lead to a round's cards, as far as the player's rules so far make them possible. */
export const beatsBefore = (tables: readonly Table[]): readonly Beat[] =>
  script[tables.length]!.before.map((beat) => beatOf(beat, "attack", tables)).filter((beat) => canEnd(beat));

/** The beat in which the player's trick meets the last of their rules, which the checker has passed. */
export function testOf(tables: readonly Table[]): Beat {
  const onward = tables.length === script.length ? "Try every order" : "Next round";
  return beatOf({ ...script[tables.length - 1]!.test, onward }, "test", tables);
}

/** What stands beside a round's cards. */
export interface Briefing {
  readonly says: string;
  readonly position: Position;
  /** Whether the sheet shows only what Colaba has been told. */
  readonly isColabasView: boolean;
}

/** @param end where the player's last beat ended, if one could be played. It is drawn with what the next rule introduces, such as numbers. */
export function briefingOn(tables: readonly Table[], end = runOf(attackOn(tables).model)): Briefing {
  const { before, intro } = script[tables.length]!;
  const { hindsight } = beatOf(before.at(-1)!, "attack", tables);
  const { protocol, phrases } = voteModel(rulesFrom(tables, "missing"), tables.length + 1, [[], []]);
  return {
    says: intro,
    position: hindsight ?? { ...end, model: { ...end.model, protocol, phrases: phrases! } },
    isColabasView: hindsight !== undefined,
  };
}
