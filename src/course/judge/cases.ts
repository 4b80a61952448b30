import {
  sameData,
  compareData,
  type Random,
  type Effect,
  type NodeId,
  type Vocabulary,
} from "../../protocols/core/index.ts";
import { ScriptError } from "../../engine/sim/index.ts";
import { committee } from "../scenarios/wards.ts";
import { asFinding, type Finding, type Problem, type OldRun as Run } from "./exercise.ts";
import { show } from "./sentences.ts";
import { Misbehaviour } from "./subject.ts";

/** Repeats a draw until the result is suitable. */
export const drawUntil =
  <Drawn>(isWanted: (drawn: Drawn) => boolean, draw: (random: Random) => Drawn) =>
  (random: Random): Drawn => {
    for (;;) {
      const drawn = draw(random);
      if (isWanted(drawn)) return drawn;
    }
  };

/** Checks a solution with one random input. */
export type Check<Calls, Input> = (module: Calls, input: Input) => Problem;

type Draw<Input> = (random: Random, nth: number) => Input;
type Draws<Input> = Draw<Input> | readonly Draw<Input>[];

/**
 * Runs a check with several random inputs and returns the mistake that is easiest to read. It always uses all inputs: more answers
 * help to tell similar mistakes apart.
 *
 * What must come up with every seed can depend on the number of the input.
 *
 * @param draw how to draw an input, from a source and the number of the input, from 0 on; or a list of ways, which take turns.
 * @param times by default 10, or as many as there are ways.
 * @param look the check. Without it, the result takes one: so several cases can have the same inputs.
 */
export function withRandomInputs<Calls, Input>(
  draw: Draws<Input>,
  times: number,
  look: Check<Calls, Input>,
): Run<Calls>;
export function withRandomInputs<Calls, Input>(
  draw: Draws<Input>,
  times?: number,
): (look: Check<Calls, Input>) => Run<Calls>;
export function withRandomInputs<Calls, Input>(
  draw: Draws<Input>,
  times?: number,
  look?: Check<Calls, Input>,
) {
  const ways = typeof draw === "function" ? [draw] : draw;
  const most = times ?? Math.max(10, ways.length);
  const runOf =
    (check: Check<Calls, Input>): Run<Calls> =>
    (module, random) => {
      let plainest: Finding | null = null;
      for (let nth = 0; nth < most; nth++) {
        const finding = asFinding(check(module, ways[nth % ways.length]!(random, nth)));
        if (finding !== null && (plainest === null || effortOf(finding) < effortOf(plainest)))
          plainest = finding;
      }
      return plainest;
    };
  return look === undefined ? runOf : runOf(look);
}

/** A case as data: which inputs are drawn, what is asked about each, and what is said of a wrong answer. */
interface Comparison<Calls, Input, Answer, Drawn = Input> {
  readonly inputs: Draws<Drawn>;
  /** By default 10, or as many as there are ways to draw. */
  readonly times?: number;
  readonly ask: (module: Calls, input: Input) => Answer;
  readonly says: (input: Input, got: Answer, wanted: Answer) => Problem;
}

/** A case in which the solution must answer what the reference answers. */
export const likeReference = <Calls, Input, Answer>(
  reference: Calls,
  { inputs, times, ask, says }: Comparison<Calls, Input, Answer>,
): Run<Calls> =>
  withRandomInputs<Calls, Input>(
    inputs,
    times,
  )((module, input) => {
    const [got, wanted] = [ask(module, input), ask(reference, input)];
    return sameData(got, wanted) ? null : says(input, got, wanted);
  });

/** A case that draws lists of examples, all of which have this answer. Of each list, the first wrong one counts. */
export const alwaysAnswers = <Calls, Example>(
  wanted: boolean,
  { inputs, times, ask, says }: Comparison<Calls, Example, boolean, readonly Example[]>,
): Run<Calls> =>
  withRandomInputs<Calls, readonly Example[]>(
    inputs,
    times,
  )((module, examples) => {
    const wrong = examples.find((example) => ask(module, example) !== wanted);
    return wrong === undefined ? null : says(wrong, !wanted, wanted);
  });

/** Empty texts, null and large numbers find mistakes, but a reader needs longer for them. */
const effortOf = ({ sentence }: Finding): number =>
  sentence.length + 100 * (sentence.match(/“”|“null”|empty batch|\d{4,}/g)?.length ?? 0);

/** Null if both are the same data, otherwise a sentence that begins with `what`. */
export function expected(what: string, got: unknown, wanted: unknown): Finding | null {
  return sameData(got, wanted)
    ? null
    : { sentence: `${what} it should be ${show(wanted)}; it is ${show(got)}.` };
}

/** The result of one check. */
type Seen = { readonly finding: Finding | null } | { readonly fault: Misbehaviour };

/**
 * Passes if one of the checks passes. A solution can reach the same state in several ways. If one way uses another function
 * with a mistake in it, another case judges that mistake.
 */
export function anyPasses(ways: readonly (() => Problem)[]): Finding | null {
  const seen: Seen[] = [];
  for (const look of ways) {
    const one = attempt(look);
    if ("finding" in one && one.finding === null) return null;
    seen.push(one);
  }
  return worst(seen);
}

/**
 * Passes if all checks pass. A check without an answer counts only if no check has one: another case judges the missing answer.
 */
export function allPass(ways: readonly (() => Problem)[]): Finding | null {
  const seen = ways.map(attempt);
  const hasAnswers = seen.some((one) => "finding" in one);
  return worst(hasAnswers ? seen.filter((one) => "finding" in one) : seen);
}

/** The first mistake that a check finds. The items after it are not looked at. */
export const firstFinding = <Item>(items: readonly Item[], look: (item: Item) => Problem): Finding | null =>
  items.reduce<Finding | null>((found, item) => found ?? asFinding(look(item)), null);

/** A case that has several parts. The first mistake ends it. */
export const allOf =
  <Calls>(...parts: readonly Run<Calls>[]): Run<Calls> =>
  (module, random) =>
    firstFinding(parts, (part) => part(module, random));

/** Says more about a mistake, if there is one. */
export function withDetails(problem: Problem, details: Partial<Finding>): Finding | null {
  const finding = asFinding(problem);
  return finding && { ...finding, ...details };
}

/** Prefers a wrong answer to a missing one: it explains more. */
function worst(seen: readonly Seen[]): Finding | null {
  for (const one of seen) if ("finding" in one && one.finding !== null) return one.finding;
  for (const one of seen) if ("fault" in one) throw one.fault;
  return null;
}

function attempt(look: () => Problem): Seen {
  try {
    return { finding: asFinding(look()) };
  } catch (error) {
    if (error instanceof Misbehaviour && !error.isDisqualifying) return { fault: error };
    throw error;
  }
}

/**
 * Runs a scenario with a solution in it. A RangeError or ScriptError means that the scenario cannot continue with the answers
 * of the solution: that is a mistake of the solution too.
 *
 * @param scenario the beginning of a sentence: "On the evening on which Bandra is cut off".
 * @param run returns the rest of the sentence, or null if nothing was wrong.
 */
export function inScenario(scenario: string, run: () => Problem): Finding | null {
  try {
    const finding = asFinding(run());
    return finding && { ...finding, sentence: `${scenario}, ${withNames(finding.sentence)}` };
  } catch (error) {
    if (!(error instanceof RangeError || error instanceof ScriptError)) throw error;
    return { sentence: `${scenario}, it cannot go on: ${error.message}` };
  }
}

/** What a run shows of a solution that is not safe. */
export const unsafe = (sentence: string): Finding => ({ sentence, costs: "half" });

/** Replaces node numbers by the names of the scenario. */
const withNames = (problem: string): string =>
  problem.replace(/\bnode (\d+)/g, (whole, node: string) => committee[Number(node)] ?? whole);

/** The effects of one step of a role, in any protocol. */
export interface Step {
  readonly effects: readonly Effect<Vocabulary>[];
}

export interface SentMessage {
  readonly to: NodeId;
  readonly message: unknown;
}

/** The messages that a step sends, in order. */
export const sentMessages = ({ effects }: Step): readonly SentMessage[] =>
  effects.flatMap((effect) => (effect.kind === "send" ? [{ to: effect.to, message: effect.message }] : []));

/** The values that a step persists, in order. */
export const persistedValues = ({ effects }: Step): readonly unknown[] =>
  effects.flatMap((effect) => (effect.kind === "persist" ? [effect.value] : []));

/** One message, sent to each node. */
export const toAll = (nodes: readonly NodeId[], message: unknown): readonly SentMessage[] =>
  nodes.map((to) => ({ to, message }));

/**
 * Checks that a step sends the wanted messages and no others. Order and duplicates make no difference: the network can reorder
 * and duplicate messages too.
 *
 * @param what the situation, as the beginning of a sentence.
 * @param isOptional selects messages that may be sent or not.
 */
export function expectMessages(
  what: string,
  step: Step,
  wanted: readonly SentMessage[],
  isOptional: (sent: SentMessage) => boolean = () => false,
): Finding | null {
  const heard = sentMessages(step).filter((sent) => !isOptional(sent));
  const [got, want] = [distinct(heard), distinct(wanted)];
  const all = [...new Set(want.map(({ to }) => to))];
  return sameData(got, want)
    ? null
    : { sentence: `${what}: it should send ${messagesText(want, all)}; it sends ${messagesText(got, all)}.` };
}

/** Sorted, without duplicates. */
function distinct(messages: readonly SentMessage[]): readonly SentMessage[] {
  const sorted = messages.toSorted(compareData);
  return sorted.filter((sent, nth) => nth === 0 || !sameData(sent, sorted[nth - 1]));
}

/**
 * Each message once, with its receivers.
 *
 * @param all who should hear something: three or more of them are "all".
 */
function messagesText(messages: readonly SentMessage[], all: readonly NodeId[]): string {
  const different = messages.filter(
    ({ message }, nth) => messages.findIndex((other) => sameData(other.message, message)) === nth,
  );
  const texts = different.map(({ message }) => {
    const receivers = messages
      .filter((other) => sameData(other.message, message))
      .map(({ to }) => to)
      .sort((a, b) => a - b);
    return `${show(message)} to ${receiversText(receivers, all)}`;
  });
  return texts.join(" and ") || "nothing";
}

function receiversText(receivers: readonly NodeId[], all: readonly NodeId[]): string {
  if (receivers.length === 1) return `node ${receivers[0]}`;
  const isAll = receivers.length > 2 && all.every((node) => receivers.includes(node));
  if (isAll && receivers.length === all.length) return `all ${numberWords[all.length] ?? all.length}`;
  return `nodes ${receivers.join(", ")}`;
}

const numberWords = ["none", "one", "two", "three", "four", "five", "six", "seven"];
