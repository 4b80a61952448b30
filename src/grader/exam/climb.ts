import { nodes, sameData, type Random } from "../../protocols/core/index.ts";
import { count, type Choices, type Kind, type Misconception } from "./kind.ts";

const choicesPerRound = 64;
/** A climb that has not ended after this many steps starts again from a random run. */
const maxSteps = 400;
/** After this many climbs, the aims and the deal are drawn again. */
const maxClimbs = 3;
const maxDeals = 100;

/**
 * Draws the tables of one question, so that each misconception gets at least one of them wrong. Random runs almost never do
 * that, so this climbs towards such runs. Every candidate is still a run, so every table is reachable.
 *
 * @throws Error if the bounded search finds none.
 */
export function drawTables<Table, Aim>(kind: Kind<Table, Aim>, random: Random): readonly Table[] {
  for (let deal = 0; deal < maxDeals; deal++) {
    const aims = nodes(kind.tables).map(() => kind.aim(random));
    const hands = dealMisconceptions(kind, aims, random);
    if (hands === null) continue;
    const tables: Table[] = [];
    for (const [index, aim] of aims.entries()) {
      const table = climb(kind, aim, hands[index]!, random);
      if (table === null) break;
      tables.push(table);
    }
    if (tables.length === aims.length) return random.shuffle(tables);
  }
  throw new Error(`No run was found for the question “${kind.title}”.`);
}

/** Deals the misconceptions as evenly as the aims allow. Null if no table can defeat one of them. */
function dealMisconceptions<Table, Aim>(
  { misconceptions }: Kind<Table, Aim>,
  aims: readonly Aim[],
  random: Random,
): readonly (readonly Misconception<Table, Aim>[])[] | null {
  const hands = aims.map((): Misconception<Table, Aim>[] => []);
  for (const misconception of random.shuffle(Object.values(misconceptions))) {
    const [hand] = hands
      .filter((_, index) => misconception.canFail?.(aims[index]!) ?? true)
      .sort((a, b) => a.length - b.length);
    if (hand === undefined) return null;
    hand.push(misconception);
  }
  return hands;
}

/** Changes a few of a run's random choices at a time, and keeps the change unless the table then meets fewer goals. */
function climb<Table, Aim>(
  kind: Kind<Table, Aim>,
  aim: Aim,
  misconceptions: readonly Misconception<Table, Aim>[],
  random: Random,
): Table | null {
  /** @param limit a candidate with more unmet goals than this is rejected, so the counting can stop there. */
  const play = (tape: number[], limit = Infinity) => {
    const { choices, used } = replay(tape, random);
    const table = kind.draw(choices);
    const answer = kind.rule(table);
    let unmet = count(kind.goals(table, answer, aim), (isMet) => !isMet);
    for (const misconception of misconceptions)
      if (unmet <= limit && sameData(misconception.answer(table), answer)) unmet++;
    return { table, tape, used, unmet };
  };
  for (let climbs = 0; climbs < maxClimbs; climbs++) {
    let current = play([]);
    for (let step = 0; step < maxSteps && current.unmet > 0; step++) {
      const tape = [...current.tape];
      for (let left = random.integer(1, 3); left > 0; left--) tape[random.pick(current.used)] = random.unit();
      const next = play(tape, current.unmet);
      if (next.unmet <= current.unmet) current = next;
    }
    if (current.unmet === 0) return current.table;
  }
  return null;
}

/** Makes the choices that the tape has recorded, and records new ones where it has none. */
function replay(tape: number[], random: Random): { choices: Choices; used: readonly number[] } {
  const used: number[] = [];
  let position = 0;
  const unit = (): number => {
    used.push(position);
    return (tape[position++] ??= random.unit());
  };
  const integer = (min: number, max: number): number => min + Math.floor(unit() * (max - min + 1));
  const choices: Choices = {
    integer,
    chance: (probability) => unit() < probability,
    pick: (items) => items[integer(0, items.length - 1)]!,
    // With one choice for each item, a changed choice moves only that item.
    shuffle: (items) =>
      items
        .map((item) => ({ item, rank: unit() }))
        .sort((a, b) => a.rank - b.rank)
        .map(({ item }) => item),
    nextRound() {
      position += choicesPerRound - (position % choicesPerRound);
    },
  };
  return { choices, used };
}
