import { player, type PlayerOptions } from "../../../src/figures/player/index.ts";
import type { Run } from "../../../src/engine/sim/index.ts";
import type { ProtocolTypes } from "../../../src/protocols/core/index.ts";
import { proposerRole, type ProposerRole } from "../../../src/protocols/single-decree/index.ts";

/** How many of the items satisfy the test, as a share from 0 to 1. */
export const share = <T>(items: readonly T[], test: (item: T) => boolean): number =>
  items.filter(test).length / items.length;

/** What comes of each choice at the first question, if the learner then goes on as the protocol does. */
export function choicesIn<V extends ProtocolTypes>(run: Run<V>, options: Omit<PlayerOptions<V>, "title">) {
  const { situations } = player(run, { title: "", ...options }).playback;
  const { moves } = situations.find(({ question }) => question !== undefined)!;
  return moves.map(({ choice, isRule, to }) => {
    let at = situations[to]!;
    while (at.moves.length > 0) at = situations[(at.moves.find((move) => move.isRule) ?? at.moves[0]!).to]!;
    return { choice: choice!, isRule, verdict: at.ending!.verdict, text: at.ending!.text };
  });
}

export const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);
export const mean = (numbers: readonly number[]): number => sum(numbers) / numbers.length;

const usual = proposerRole<string>();

/** Sends its own value in phase 2, whatever the promises report. */
export const stubborn: ProposerRole<string> = {
  ...usual,
  onPromise: (state, from, message, context) =>
    usual.onPromise(state, from, { ...message, accepted: null }, context),
};
