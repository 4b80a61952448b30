import MarkdownIt from "markdown-it";
import { createRandom } from "../../../src/protocols/core/index.ts";
import type { Notebook } from "../../../src/kernel/ipynb/index.ts";
import { readQuestion } from "../../../src/kernel/ipynb/question.ts";

/** Where the right answer of a question stands. */
export interface Place {
  readonly lesson: string;
  readonly cell: string;
  readonly choices: number;
  /** Counted from 0. */
  readonly right: number;
  /** Its choices have an order of their own. */
  readonly isFixed: boolean;
}

type Ours = { readonly question?: { readonly right: number } } | undefined;

/** All questions of a lesson, in their order. */
export function answerPositions(lesson: string, { cells }: Notebook): readonly Place[] {
  return cells.flatMap(({ id: cell = "", source, metadata }): readonly Place[] => {
    const { question: asked } = (metadata["paxoslab"] as Ours) ?? {};
    const question = asked && readQuestion(source, asked.right);
    if (!question) return [];
    const { choices, right } = question;
    return [{ lesson, cell, choices: choices.length, right, isFixed: isOrdered(choices) }];
  });
}

const numbers = "none one two three four five six seven eight nine ten".split(" ");
const shares = "none hardly few some half most all".split(" ");

/** Numbers that rise or fall are easier to read in their order; “both of them” must come after what it speaks of. */
export function isOrdered(choices: readonly string[]): boolean {
  if (choices.some((choice) => /\b(?:of (?:these|them)|the above)$/i.test(choice))) return true;
  const first = choices.map((choice) => firstWord.exec(choice.replaceAll(/[*_`]/g, ""))?.[1] ?? "");
  const asNumber = (word: string): number =>
    /^\d/.test(word) ? Number(word.replaceAll(",", "").replace(/\.$/, "")) : indexOfWord(numbers, word);
  return isSorted(first.map(asNumber)) || isSorted(first.map((word) => indexOfWord(shares, word)));
}

/** What a choice begins with, after words such as “about”. */
const firstWord =
  /^(?:(?:about|after|at least|at most|exactly|in|on|a|less than|more than|only|up to|₹) ?\b)*(\d[\d,.]*|[a-z]+)/i;

function indexOfWord(words: readonly string[], word: string): number {
  const place = words.indexOf(word.toLowerCase());
  return place === -1 ? NaN : place;
}

function isSorted(values: readonly number[]): boolean {
  if (values.some(Number.isNaN) || new Set(values).size === 1) return false;
  const steps = values.slice(1).map((value, nth) => value - values[nth]!);
  return steps.every((step) => step >= 0) || steps.every((step) => step <= 0);
}

/** Moves one choice of a question to another place. The others keep their order. */
export function withChoiceMoved(source: string, from: number, to: number): string {
  const end = source.search(/\n\s*\n<details>/);
  const lines = source.split("\n");
  const items = new MarkdownIt({ html: true })
    .parse(source.slice(0, end), {})
    .filter(({ type }) => type === "list_item_open")
    .map(({ map }) =>
      lines
        .slice(...map!)
        .join("\n")
        .trimEnd(),
    );
  const start = source.indexOf(items[0]!);
  const last = items.at(-1)!;
  const stop = source.lastIndexOf(last, end) + last.length;
  const between = source.slice(start + items[0]!.length, source.indexOf(items[1]!, start + items[0]!.length));
  const [moved] = items.splice(from, 1);
  items.splice(to, 0, moved!);
  return source.slice(0, start) + items.join(between) + source.slice(stop);
}

/** How many right answers stand at each place, among questions with so many choices. */
export function countsOf(places: readonly Place[], choices: number): readonly number[] {
  const asked = places.filter((place) => place.choices === choices);
  return Array.from({ length: choices }, (_, at) => asked.filter(({ right }) => right === at).length);
}

/** Whether somebody who counts where right answers stand would guess better than by chance. */
export function describeBias(places: readonly Place[]): string | null {
  for (const choices of new Set(places.map((place) => place.choices))) {
    const counts = countsOf(places, choices);
    // A few new questions may come before somebody moves choices again.
    if (Math.max(...counts) - Math.min(...counts) > 2 + places.length / 40)
      return `Of the questions with ${choices} choices, so many have the right answer at each place: ${counts.join(", ")}.`;
  }
  return longestRow(places) > 4 ? "More than four right answers in a row stand at one place." : null;
}

function longestRow(places: readonly Place[]): number {
  let [longest, row] = [0, 0];
  for (const [nth, { right }] of places.entries()) {
    row = places[nth - 1]?.right === right ? row + 1 : 1;
    longest = Math.max(longest, row);
  }
  return longest;
}

/** The same questions with even places: as few as possible change, and which ones is drawn. */
export function balancePositions(places: readonly Place[]): readonly Place[] {
  for (let seed = 1; ; seed++) {
    const moved = randomBalancedPositions(places, seed);
    if (longestRow(moved) <= 4 || seed === 1000) return moved;
  }
}

function randomBalancedPositions(places: readonly Place[], seed: number): readonly Place[] {
  const random = createRandom(seed, "right answers");
  const moved = [...places];
  for (const choices of new Set(places.map((place) => place.choices))) {
    const movable = random.shuffle(
      moved.flatMap((place, nth) => (place.choices === choices && !place.isFixed ? [nth] : [])),
    );
    for (;;) {
      const counts = countsOf(moved, choices);
      const to = counts.indexOf(Math.min(...counts));
      // From the fullest place that has a question to give.
      const from = counts
        .map((count, at) => ({ count, at }))
        .filter(({ count }) => count > counts[to]! + 1)
        .toSorted((one, other) => other.count - one.count)
        .find(({ at }) => movable.some((nth) => moved[nth]!.right === at));
      if (from === undefined) break;
      const nth = movable.find((one) => moved[one]!.right === from.at)!;
      moved[nth] = { ...moved[nth]!, right: to };
    }
  }
  return moved;
}
