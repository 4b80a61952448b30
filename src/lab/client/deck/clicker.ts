import { signal, type Signal } from "@preact/signals";
import { useLayoutEffect, useState } from "preact/hooks";
import type { Direction } from "./keys.ts";

/** Lets what is on a slide take the lecturer's keys. A slide sets the handlers whenever it renders. */
export class Clicker {
  /**
   * When the lecturer goes back to a slide, it opens at its `end` if it has been played that far. Otherwise it opens
   * `unanswered`, which means complete but for the answer, as it is on paper.
   */
  readonly opensAt: "start" | "end" | "unanswered" | "paper";
  /** For the footer, such as `step 3 of 10`. It ends with an ellipsis while the slide is waiting for a result. */
  readonly status: Signal<string>;
  /** Returns false if the slide has nothing left in this direction. */
  press: (by: Direction) => boolean = () => false;
  choose: (letter: string) => void = () => undefined;
  /** The number that tells this visit from the others. */
  readonly key = visits++;

  constructor(opensAt: Clicker["opensAt"], status = signal("")) {
    this.status = status;
    this.opensAt = opensAt;
  }
}

let visits = 0;

/**
 * A slide whose states are numbered from `first` to `last`, and which each press moves on by one.
 *
 * @param onPaper the last state that gives no answer away.
 */
export function useBeats(clicker: Clicker, last: number, { first = 0, onPaper = last } = {}) {
  const [beat, setBeat] = useState(
    { start: first, end: last, unanswered: onPaper, paper: onPaper }[clicker.opensAt],
  );
  clicker.press = (by) => {
    const isInside = beat + by >= first && beat + by <= last;
    if (isInside) setBeat(beat + by);
    return isInside;
  };
  return [beat, setBeat] as const;
}

export const howToChoose = "Shift + letter gives that answer";

export const indexOfLetter = (letter: string): number => letter.charCodeAt(0) - 65;

export function useStatus({ status }: Clicker, text: string): void {
  useLayoutEffect(() => void (status.value = text), [status, text]);
}
