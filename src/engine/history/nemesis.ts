// Turns the entries of Jepsen's nemesis, its fault injector, into faults with a start and an end.
import { textOf } from "./edn.ts";

/** A fault of the system under test, and how long it lasted; `to` is null if it never ended. */
export interface Fault {
  readonly words: string;
  readonly from: number;
  readonly to: number | null;
}

export interface NemesisLine {
  readonly at: number;
  readonly f: string;
  readonly value: unknown;
}

/** The nemesis operations that end a fault. For example, `stop-clock-skew` ends `start-clock-skew`. */
const endsOf = (f: string): readonly string[] => ends.get(f) ?? [f.replace(/^start(?=-|$)/, "stop")];

const ends = new Map([
  ["kill", ["start", "restart"]],
  ["pause", ["resume"]],
  ["partition", ["heal", "stop"]],
]);

/** An action of the nemesis. Jepsen logs one line when it starts and another when it completes. */
interface NemesisAction extends Omit<NemesisLine, "at"> {
  readonly from: number;
  readonly to: number | null;
}

function actionsIn(nemesisLines: readonly NemesisLine[]): readonly NemesisAction[] {
  const actions: NemesisAction[] = [];
  for (const { at, f, value } of nemesisLines) {
    const last = actions.at(-1);
    if (last?.f === f && last.to === null) actions[actions.length - 1] = { ...last, value, to: at };
    else actions.push({ f, value, from: at, to: null });
  }
  return actions;
}

export function faultsIn(nemesisLines: readonly NemesisLine[]): readonly Fault[] {
  const faults: { readonly f: string; readonly words: string; readonly from: number; to: number | null }[] =
    [];
  for (const { f, value, from, to } of actionsIn(nemesisLines)) {
    const ended = faults.filter((fault) => fault.to === null && endsOf(fault.f).includes(f));
    for (const fault of ended) fault.to = to ?? from;
    if (ended.length > 0) continue;
    const isLasting = ends.has(f) || /^start(?:-|$)/.test(f);
    faults.push({ f, words: faultName(f, value), from, to: isLasting ? null : (to ?? from) });
  }
  return faults.map(({ words, from, to }) => ({ words, from, to }));
}

function faultName(f: string, value: unknown): string {
  const target = value === null || value === undefined ? "" : textOf(value).replace(/^:/, "");
  return target === "" || target.length > 24 ? f : `${f} ${target}`;
}
