/**
 * Judges a solution on generated inputs: single calls for a pure function, and whole histories for a stateful one.
 *
 * Invariant: the score does not depend on the seed. Every student gets the same inputs, drawn once from a fixed stream. An input
 * refers to values by position ("the second ballot", "the first account"), and the seed only chooses the labels that fill those
 * positions. So the questions differ between students, while a bug is either found for all of them or for none.
 */
import * as fc from "fast-check";
import { xorshift128plus } from "pure-rand/generator/xorshift128plus";
import { createRandom, type Random } from "../../protocols/core/index.ts";
import { asFinding, isUnsafe, type Finding, type Judging, type Run } from "./exercise.ts";
import { Misbehaviour, misbehaviourIn } from "./subject.ts";
import { Trial } from "./trial.ts";

export interface Suite<Calls, Input, Labels> {
  /** Chooses the concrete names and numbers from the student's seed. Whatever a bug can depend on must be the same for all seeds. */
  readonly labels: (random: Random) => Labels;
  /** Inputs that are played first, simplest first: edge cases, or every small input. */
  readonly examples?: readonly Input[];
  /** Generates further inputs, and shrinks failing ones. */
  readonly inputs: fc.Arbitrary<Input>;
  readonly count: number;
  /** Inputs that are too long to read. They are played last, so they are printed only if nothing shorter fails. */
  readonly large?: readonly Input[];
  /** Makes the calls of one input, and tells `trial` what they show. */
  readonly play: (module: Calls, input: Input, trial: Trial, labels: Labels) => void;
  /**
   * For each function, the rule that counts as failed if the function throws or returns the wrong shape. A rule is a named
   * requirement that `play` reports to the trial, and each check of an exercise asks about one rule.
   */
  readonly faults: Readonly<Partial<Record<keyof Calls, string>>>;
}

/** What one pass over all inputs found. */
interface Survey {
  /** The rules that were put to the test: by at least one input, or by a fifth of them if most inputs ended in a fault. */
  readonly checked: ReadonlySet<string>;
  /**
   * For each rule, the index of the first input that violates it. `broken` holds ordinary violations, and `unsafe` those of a
   * safety invariant.
   */
  readonly broken: ReadonlyMap<string, number>;
  readonly unsafe: ReadonlyMap<string, number>;
  /** For each rule, the index of the first input on which a function that `faults` assigns to the rule gave no valid answer. */
  readonly faulty: ReadonlyMap<string, number>;
}

/** Shrinking stops after this many attempts, so that it cannot use up the solution's limit of questions. */
const maxShrinks = 300;

/**
 * Returns the check for each rule of a suite. All rules share one pass over the inputs.
 *
 * A rule fails if an input violates it, or if no input tests it: nothing passes unchecked.
 */
export function generated<Calls extends object, Input, Labels>(
  suite: Suite<Calls, Input, Labels>,
): (rule: string) => Run<Calls> {
  const corpora = new Map<number, readonly fc.Value<Input>[]>();
  const players = new WeakMap<Judging, Player<Calls, Input, Labels>>();
  return (rule) => (module, _, judging) => {
    const { corpus } = judging;
    if (!corpora.has(corpus)) corpora.set(corpus, corpusOf(suite, corpus));
    if (!players.has(judging)) players.set(judging, new Player(suite, module, judging, corpora.get(corpus)!));
    return players.get(judging)!.findingFor(rule);
  };
}

/** fast-check's own sampling and shrinking are asynchronous, but a check is not. */
function corpusOf<Calls, Input, Labels>(
  { examples = [], inputs, count, large = [] }: Suite<Calls, Input, Labels>,
  seed: number,
): readonly fc.Value<Input>[] {
  const generator = xorshift128plus(seed);
  const drawn = Array.from({ length: count }, () => {
    generator.jump();
    return inputs.generate(new fc.Random(generator), undefined);
  });
  const given = (input: Input): fc.Value<Input> => new fc.Value(input, undefined);
  return [...examples.map(given), ...drawn, ...large.map(given)];
}

/** Plays the inputs of a suite against one solution. */
class Player<Calls extends object, Input, Labels> {
  readonly #suite: Suite<Calls, Input, Labels>;
  readonly #module: Calls;
  readonly #judging: Judging;
  readonly #inputs: readonly fc.Value<Input>[];
  readonly #labels: Labels;
  readonly #survey: Survey;

  constructor(
    suite: Suite<Calls, Input, Labels>,
    module: Calls,
    judging: Judging,
    inputs: readonly fc.Value<Input>[],
  ) {
    this.#suite = suite;
    this.#module = module;
    this.#judging = judging;
    this.#inputs = inputs;
    this.#labels = suite.labels(createRandom(judging.seed, "labels"));
    this.#survey = this.#playAll();
  }

  /** @throws Misbehaviour if the rule fails because the solution gave no valid answer. */
  findingFor(rule: string): Finding | null {
    const { checked, broken, unsafe, faulty } = this.#survey;
    const index = unsafe.get(rule) ?? broken.get(rule);
    if (index !== undefined) {
      const needsHarm = unsafe.has(rule);
      return this.#shrunk(index, (trial) => trial.violates(rule, needsHarm)).finding(rule);
    }
    const faultIndex = faulty.get(rule) ?? (checked.has(rule) ? undefined : [...faulty.values()][0]);
    if (faultIndex !== undefined) throw this.#fault(faultIndex);
    if (checked.has(rule)) return null;
    const sentence =
      "This could not be tested, because your solution never gets that far. Fix the other checks first.";
    return { sentence, why: "", rules: { violated: rule, first: [...broken.keys()][0] ?? rule } };
  }

  #play(input: Input, isRecorded = false): Trial {
    const trial = new Trial(isRecorded ? this.#judging.transcript() : null);
    try {
      this.#suite.play(trial.watching(this.#module), input, trial, this.#labels);
    } catch (error) {
      const fault = misbehaviourIn(error);
      if (fault === null || fault.isDisqualifying) throw error;
      trial.endWith(fault);
    }
    return trial;
  }

  #playAll(): Survey {
    const tests = new Map<string, number>();
    const broken = new Map<string, number>();
    const unsafe = new Map<string, number>();
    const faulty = new Map<string, number>();
    let faults = 0;
    for (const [index, { value: input }] of this.#inputs.entries()) {
      const trial = this.#play(input);
      for (const rule of trial.checked) tests.set(rule, (tests.get(rule) ?? 0) + 1);
      for (const { rule, isHarm } of trial.violations) keepFirst(isHarm ? unsafe : broken, rule, index);
      if (trial.fault === null) continue;
      faults++;
      keepFirst(faulty, this.#ruleOf(trial.fault.call), index);
    }
    const { length } = this.#inputs;
    const minTests = 2 * faults > length ? length / 5 : 1;
    const checked = new Set([...tests].flatMap(([rule, count]) => (count >= minTests ? [rule] : [])));
    return { checked, broken, unsafe, faulty };
  }

  #ruleOf(call: string): string {
    const rule = this.#suite.faults[call as keyof Calls];
    if (rule === undefined)
      throw new Error(`The suite calls ${call}, but lists no rule for it in \`faults\`.`);
    return rule;
  }

  #fault(index: number): Misbehaviour {
    const { error, call } = this.#play(this.#inputs[index]!.value).fault!;
    const isSame = ({ fault }: Trial): boolean => fault?.call === call && fault.error.kind === error.kind;
    // Each further attempt at a call that hangs would cost another timeout.
    const trial = error.isCostly ? this.#play(this.#inputs[index]!.value, true) : this.#shrunk(index, isSame);
    return trial.faultWithCalls();
  }

  /** A recorded trial of the smallest input that fast-check finds which still fails in the same way. */
  #shrunk(index: number, fails: (trial: Trial) => boolean): Trial {
    const { inputs, large } = this.#suite;
    let smallest = this.#inputs[index]!;
    if (this.#judging.isScoreOnly) return this.#play(smallest.value);
    const smallerThan = ({ value, context }: fc.Value<Input>): Iterator<fc.Value<Input>> =>
      context !== undefined || inputs.canShrinkWithoutContext(value)
        ? inputs.shrink(value, context)
        : [].values();
    let candidates: Iterator<fc.Value<Input>> = large?.includes(smallest.value)
      ? [].values()
      : smallerThan(smallest);
    for (let attempts = 0; attempts < maxShrinks; attempts++) {
      const next = candidates.next();
      if (next.done === true) break;
      const trial = this.#play(next.value.value);
      if (fails(trial)) candidates = smallerThan((smallest = next.value));
      if (trial.fault?.error.isCostly) break;
    }
    return this.#play(smallest.value, true);
  }
}

function keepFirst(indices: Map<string, number>, rule: string, index: number): void {
  if (!indices.has(rule)) indices.set(rule, index);
}

/**
 * A check on the plainest case of a behaviour, which doing nothing fails and most slips pass. It tests the rule "plain".
 * @param calls the functions that it calls.
 */
export const plainCase = <Calls extends object>(
  calls: readonly (keyof Calls)[],
  play: (module: Calls, trial: Trial, random: Random) => void,
): Run<Calls> =>
  generated<Calls, null, number>({
    labels: (random) => random.integer(0, 2 ** 30),
    inputs: fc.constant(null),
    count: 1,
    faults: Object.fromEntries(calls.map((call) => [call, "plain"])) as Partial<Record<keyof Calls, string>>,
    play: (module, _, trial, seed) => play(module, trial, createRandom(seed)),
  })("plain");

/**
 * Combines several parts into one check. It reports a safety violation if any part finds one, and otherwise the first problem.
 */
export const allOf =
  <Calls>(...parts: readonly Run<Calls>[]): Run<Calls> =>
  (module, random, judging) => {
    let first: Finding | Misbehaviour | null = null;
    for (const part of parts) {
      try {
        const finding = asFinding(part(module, random, judging));
        if (finding !== null && isUnsafe(finding)) return finding;
        if (first === null || (!(first instanceof Misbehaviour) && first.costs === "nothing"))
          first = finding ?? first;
      } catch (error) {
        const fault = misbehaviourIn(error);
        if (fault === null || fault.isDisqualifying) throw error;
        first ??= fault;
      }
    }
    if (first instanceof Misbehaviour) throw first;
    return first;
  };

/**
 * Runs an expensive search for a safety violation only if an earlier check has failed, because a solution that keeps the contract
 * is provably safe.
 */
export const ifSuspect =
  <Calls>(search: Run<Calls>): Run<Calls> =>
  (module, random, judging) =>
    judging.isSuspect() ? search(module, random, judging) : null;
