import { Game } from "../../../src/course/evening/evening.ts";
import type { Answer } from "../../../src/course/evening/moves.ts";
import { nodeView, type NodeView } from "../../../src/course/evening/views.ts";
import { createRandom, nodes } from "../../../src/protocols/core/index.ts";
import { answerByProtocol } from "./by-the-card.ts";

export const rules = ["promise", "accept", "value-selection"] as const;
export type Rule = (typeof rules)[number];

/** The answer of a player who ignores one rule and follows the other two. */
function ignoring(rule: Rule, view: NodeView): Answer {
  const { from, text, answers } = view.call!;
  if (from === "You are the proposer") return rule === "value-selection" ? "hide" : "yes";
  if (text.includes("Vote for")) return rule === "accept" ? "yes" : answerByProtocol(view);
  if (rule !== "promise") return answerByProtocol(view);
  return answers.some(([answer]) => answer === "hide") ? "hide" : "yes";
}

interface SimulatedRoom {
  readonly wards: number;
  readonly people: number;
  readonly seed?: number;
  readonly ignores?: Rule | undefined;
  /** The probability that a player ignores that rule. */
  readonly share?: number;
}

/**
 * Plays the game with rules to its end. Players answer in a random order and at speeds that differ up to tenfold. The last
 * fifth of the seats never answer, so bots answer for them whenever everybody else is waiting.
 */
export function playRace({ wards, people, seed = 1, ignores, share = 1 }: SimulatedRoom): Game {
  const game = new Game({ kind: "rules", wards, people, seed });
  const random = createRandom(seed, "people");
  const players = nodes(people - Math.floor(people / 5)).map((seat) => ({
    seat,
    speed: random.pick([0.1, 0.3, 1]),
    rule: random.chance(share) ? ignores : undefined,
  }));
  while (game.calls.some((inbox) => inbox.length > 0)) {
    if (game.answered > 10 * people) throw new Error(`The race of seed ${seed} does not end.`);
    const called = players.filter(({ seat }) => game.calls[game.wardAt(seat)]!.length > 0);
    if (called.length === 0) {
      game.take({ kind: "hurry" });
      continue;
    }
    const { seat, speed, rule } = random.pick(called);
    if (!random.chance(speed)) continue;
    const view = nodeView(game, seat);
    const answer = rule === undefined ? answerByProtocol(view) : ignoring(rule, view);
    game.take({ kind: "reply", seat, reply: { kind: "answer", call: view.call!.number, answer } });
  }
  return game;
}
