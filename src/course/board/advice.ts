import { explore, namesOf, type Model } from "../../engine/check/index.ts";
import { dataKey, sameData, type ProtocolTypes, type Script } from "../../protocols/core/index.ts";
import { formatList } from "../../text/index.ts";
import { choicesIn, deliver } from "./choices.ts";
import { attempt, runOf, take, type BoardRun } from "./run.ts";

export interface Hint<V extends ProtocolTypes> {
  readonly kind: "winnable";
  readonly move: Script<V>;
  readonly text: string;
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

  /** @param moves a game that has not been won yet. */
  advise(moves: readonly Script<V>[]): Advice<V> {
    const rest = this.#winAfter(moves);
    if (rest !== null) return hintFor(runOf(this.#model, moves.flat()), rest);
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
 * The move that covers the most of a winning script, and after which the remainder still wins. There always is one, because the
 * script's first action is a candidate by itself. Following the hints therefore ends in a win.
 */
function hintFor<V extends ProtocolTypes>(run: BoardRun<V>, win: Script<V>): Hint<V> {
  return candidates(run, win)
    .map((hint) => ({ hint, rest: hint.move.reduce(withoutAction<V>, win) }))
    .toSorted((a, b) => a.rest.length - b.rest.length)
    .find(({ hint, rest }) => {
      const after = hint.move.reduce(take<V>, run);
      return rest.reduce((now, action) => attempt(now, action) ?? now, after).broken !== null;
    })!.hint;
}

function withoutAction<V extends ProtocolTypes>(script: Script<V>, action: Script<V>[number]): Script<V> {
  const index = script.findIndex((other) => sameData(other, action));
  return index === -1 ? script : script.toSpliced(index, 1);
}

function candidates<V extends ProtocolTypes>(run: BoardRun<V>, win: Script<V>): readonly Hint<V>[] {
  const names = namesOf(run.model);
  const { broadcasts, atNodes } = choicesIn(run);
  const presses = atNodes.map(({ node, label, move }) => ({
    move,
    text: `At ${names[node]}, press this button: ${label}.`,
  }));
  const deliveries = broadcasts.flatMap((broadcast) => {
    const { from, message } = broadcast;
    const needed = broadcast.receivers.filter((to) =>
      win.some((action) => sameData(action, { kind: "deliver", from, to, message })),
    );
    return [needed, ...needed.map((node) => [node])].flatMap((receivers) => {
      const text = `Deliver ${broadcast.text} from ${names[from]} to ${formatList(receivers.map((node) => names[node]!))}`;
      const [oneWay, roundTrip] = [
        deliver(run, broadcast, receivers, false),
        deliver(run, broadcast, receivers, true),
      ];
      if (oneWay.length === roundTrip.length) return [{ move: oneWay, text: `${text}.` }];
      return [
        { move: roundTrip, text: `${text}, with the replies.` },
        { move: oneWay, text: `${text}, without the replies.` },
      ];
    });
  });
  return [...presses, ...deliveries].map((hint) => ({ kind: "winnable", ...hint }));
}
