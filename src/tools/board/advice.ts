import { explore, type Model } from "../../engine/check/index.ts";
import {
  dataKey,
  sameData,
  type ProtocolTypes,
  type Script,
  type ScriptAction,
} from "../../protocols/core/index.ts";
import { choicesIn, deliver } from "./choices.ts";
import { offersIn } from "./items.ts";
import { attempt, runOf, take, type BoardRun } from "./run.ts";
import { isCopyOf, without } from "./taps.ts";

/** One tap that has an effect: a request, a timeout, a reboot, or the delivery of one copy of a message. */
export interface Hint<V extends ProtocolTypes> {
  readonly kind: "winnable";
  /** The action to tap, followed by those that the tap brings with it. */
  readonly move: Script<V>;
  readonly text: string;
  /** Whether the move leaves a reply in flight that a tap would normally deliver. */
  readonly holdsReply: boolean;
}

/** A move towards a win, or the number of moves up to which a lost game could still be won. */
export type Advice<V extends ProtocolTypes> = Hint<V> | { readonly kind: "lost"; readonly keep: number };

/** Asks the model checker whether a game can still be won. The model must be finite, and must have a violation. */
export class Adviser<V extends ProtocolTypes> {
  readonly #model: Model<V>;
  /** The rest of a shortest winning run from each position so far, or null if there is none. */
  readonly #wins = new Map<string, Script<V> | null>();

  constructor(model: Model<V>) {
    this.#model = model;
  }

  /**
   * @param moves a game that has not been won yet.
   * @throws if the shortest win needs an action that the board does not offer, such as a duplicate.
   */
  advise(moves: readonly Script<V>[]): Advice<V> {
    const rest = this.#winAfter(moves);
    if (rest !== null) return hintFor(runOf(this.#model, moves.flat()), rest, moves.at(-1)?.[0]);
    return {
      kind: "lost",
      keep: moves.findLastIndex((_, count) => this.#winAfter(moves.slice(0, count)) !== null),
    };
  }

  #winAfter(moves: readonly Script<V>[]): Script<V> | null {
    const startAfter = [...(this.#model.startAfter ?? []), ...moves.flat()];
    const key = dataKey(startAfter);
    if (!this.#wins.has(key)) {
      const { violation, ended } = explore({ ...this.#model, startAfter }, { surroundings: "not watched" });
      if (violation === null && ended !== "exhausted") throw new Error("The search did not finish.");
      this.#wins.set(key, violation?.script.slice(startAfter.length) ?? null);
    }
    return this.#wins.get(key)!;
  }
}

/**
 * A tap that takes an action out of a shortest winning script, and after which the remainder still wins. Each hint thus shortens
 * the shortest win, so following the hints ends in a win.
 *
 * @param last the first action of the previous move. Further copies of its message come first, because they cost no extra move.
 */
function hintFor<V extends ProtocolTypes>(run: BoardRun<V>, win: Script<V>, last?: ScriptAction<V>): Hint<V> {
  const rank = ({ move, holdsReply }: Hint<V>): number =>
    (isCopyOf(last, move[0]!) ? 0 : 2) + (holdsReply ? 1 : 0);
  const hint = candidates(run, win)
    .toSorted((a, b) => rank(a) - rank(b))
    .find(({ move }) => {
      const rest = without(win, move);
      return (
        rest.reduce((now, action) => attempt(now, action) ?? now, move.reduce(take<V>, run)).broken !== null
      );
    });
  if (hint === undefined)
    throw new Error(
      `The shortest win needs an action that the board does not offer: ${JSON.stringify(win[0])}.`,
    );
  return hint;
}

/** The taps that have an effect and begin with an action of the script, in the script's order. */
function candidates<V extends ProtocolTypes>(run: BoardRun<V>, win: Script<V>): readonly Hint<V>[] {
  const offers = offersIn(run, choicesIn(run)).filter(({ status }) => status !== "stale");
  return win.flatMap((action): readonly Hint<V>[] => {
    const offer = offers.find(({ tap }) => sameData(tap[0], action));
    if (offer === undefined) return [];
    const { tap, command } = offer;
    const move = action.kind === "deliver" ? deliver(run, action, [action.to], true) : tap;
    const hint = { kind: "winnable", move, text: `${command}.`, holdsReply: false } as const;
    return move.length === tap.length
      ? [hint]
      : [hint, { ...hint, move: tap, text: `${command}. Its reply will stay in flight.`, holdsReply: true }];
  });
}
