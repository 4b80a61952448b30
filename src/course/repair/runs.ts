/** Turns a counterexample, whose steps come in the order of a breadth-first search, into a run that a person can follow. */
import { explore, namesOf, type Model, type Report } from "../../engine/check/index.ts";
import type { ProtocolTypes, Script, ScriptAction } from "../../protocols/core/index.ts";
import { deliver, attempt, runOf, take, type BoardRun, isCopyOf, without } from "../../tools/board/index.ts";
import { actorOf } from "../../tools/verify/index.ts";
import type { Attack } from "./repair.ts";
import type { Line, Rule } from "./rule.ts";

/** @throws if the search ends without a verdict, because that must not count as a pass. */
export function search<V extends ProtocolTypes>(model: Model<V>): Report<V> {
  const report = explore(model, { surroundings: "not watched" });
  if (report.violation === null && report.ended !== "exhausted")
    throw new Error(`The search ended early (${report.ended}).`);
  return report;
}

/** The run after a script, which a violation may cut short; null if an action is impossible. */
export const replayed = <V extends ProtocolTypes>(run: BoardRun<V>, script: Script<V>): BoardRun<V> | null =>
  script.reduce<BoardRun<V> | null>((now, action) => now && (now.broken ? now : attempt(now, action)), run);

export const isViolated = ({ broken }: Pick<BoardRun<ProtocolTypes>, "broken">): boolean => broken !== null;

/**
 * Drops the actions that a run does not need, and groups the rest into taps. Wherever the outcome allows it, a reply directly
 * follows its request, and the copies of a broadcast follow each other.
 *
 * @param hasOutcome whether a run ends as the script does.
 */
export function asTaps<V extends ProtocolTypes>(
  model: Model<V>,
  script: Script<V>,
  hasOutcome: (run: BoardRun<V>) => boolean,
): readonly Script<V>[] {
  const works = (from: BoardRun<V>, actions: Script<V>): boolean => {
    const end = replayed(from, actions);
    return end !== null && hasOutcome(end);
  };
  let run = runOf(model);
  if (!works(run, script)) throw new Error(`The counterexample does not replay: ${JSON.stringify(script)}`);
  let rest = script;
  for (const action of script.toReversed())
    if (works(run, without(rest, [action]))) rest = without(rest, [action]);
  const taps: Script<V>[] = [];
  while (rest.length > 0 && run.broken === null) {
    const [from, left] = [run, rest];
    const next = nextTaps(run, rest).find((some) =>
      works(from, [...some.flat(), ...without(left, some.flat())]),
    )!;
    taps.push(...next);
    run = replayed(run, next.flat())!;
    rest = without(rest, next.flat());
  }
  return taps;
}

/** The ways to go on, the clearest first. The last one follows the script, and so always works. */
function nextTaps<V extends ProtocolTypes>(
  run: BoardRun<V>,
  rest: Script<V>,
): readonly (readonly Script<V>[])[] {
  const possible = rest.filter((action) => attempt(run, action) !== null);
  const deliveries = possible.filter(({ kind }) => kind === "deliver");
  return [
    ...deliveries.map((first) =>
      withReplies(
        run,
        deliveries.filter((copy) => isCopyOf(first, copy)),
      ),
    ),
    ...possible.filter(({ kind }) => kind !== "deliver").map((action) => [[action]]),
    ...deliveries.map((action) => withReplies(run, [action])),
    [[rest[0]!]],
  ];
}

/** One tap for each action, as far as the run goes. A delivery brings its reply with it. */
export function withReplies<V extends ProtocolTypes>(
  run: BoardRun<V>,
  actions: Script<V>,
): readonly Script<V>[] {
  let now = run;
  return actions.flatMap((action: ScriptAction<V>) => {
    const tap = action.kind === "deliver" ? deliver(now, action, [action.to], true) : [action];
    now = tap.reduce(take<V>, now);
    return tap.length === 0 ? [] : [tap];
  });
}

export interface Trial<V extends ProtocolTypes> {
  readonly rule: Rule;
  readonly line: Line;
  readonly modelWith: (line: Line) => Model<V>;
}

/**
 * Finds the tap at which a line makes the difference. In a run that ends in a violation, that is the last tap at which the
 * correct line could still have prevented it. In a stuck run, it is the first at which the line departs from the correct one.
 *
 * @param since in a stuck run, the number of taps before the attempt that fails.
 */
export function turningPoint<V extends ProtocolTypes>(
  { rule, line, modelWith }: Trial<V>,
  taps: readonly Script<V>[],
  since = 0,
): Attack["turn"] {
  let said: ((node: string) => string) | undefined;
  let run = runOf(
    modelWith((...input) => {
      const result = line(...input);
      if (result !== rule.correct(...input)) said = (node) => rule.explain(node, result, ...input);
      return result;
    }),
  );
  const departures = taps.flatMap((tap, index) => {
    const before = run;
    const turns = tap.flatMap((action) => {
      said = undefined as typeof said;
      run = take(run, action);
      const node = actorOf(run.steps.at(-1)!);
      const text = said?.(namesOf(run.model)[node]!);
      return text === undefined ? [] : { after: index + 1, node, text };
    });
    return turns.slice(0, 1).map((turn) => ({ before, turn }));
  });
  const correct = modelWith(rule.correct);
  const found = isViolated(run)
    ? departures.findLast(
        ({ before, turn: { after } }) =>
          !replayed({ ...before, model: correct }, taps.slice(after - 1).flat())?.broken,
      )
    : departures.find(({ turn }) => turn.after > since);
  return (found ?? departures[0])?.turn ?? null;
}
