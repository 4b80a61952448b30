import { precedes, type Call } from "./call.ts";

const initial = 0;

/**
 * Says for each value why the read could or could not have returned it.
 *
 * No value is written twice, so the register holds each during one interval, in which its write and all its reads take effect.
 * The history is linearizable unless a read precedes its own write, or two values each have to come before the other.
 */
export function explainRead(calls: readonly Call[], asked: Call, values: readonly number[]): string {
  const nameOf = (call: Call): string =>
    call === asked ? "“?”" : call.kind === "write" ? `write ${call.value}` : `a read of ${call.value}`;
  const inWords = ([first, second]: readonly [Call, Call]): string =>
    `${nameOf(first)} ends before ${nameOf(second)} begins`;

  const clauses = values.map((value) => {
    const callsOf = (held: number) => calls.filter((call) => (call === asked ? value : call.value) === held);
    /** Two calls that force the register to hold `earlier` before `later`. */
    const forcing = (earlier: number, later: number): readonly [Call, Call] | undefined =>
      callsOf(earlier)
        .flatMap((first) => callsOf(later).map((second) => [first, second] as const))
        .find(([first, second]) => precedes(first, second));

    const write = calls.find((call) => call.kind === "write" && call.value === value);
    if (write !== undefined && precedes(asked, write))
      return `not ${value}, because ${inWords([asked, write])}`;
    for (const other of values.filter((held) => held !== value)) {
      const [before, after] = [forcing(value, other), forcing(other, value)];
      // The initial value comes before every other without any call to force it.
      if (value === initial && after) return `not ${value}, because ${inWords(after)}`;
      if (other === initial && before) return `not ${value}, because ${inWords(before)}`;
      if (before && after)
        return `not ${value}, which would be both older and newer than ${other} (${inWords(before)}, and ${inWords(after)})`;
    }
    const order = sorted(
      values.filter((held) => held !== initial),
      (earlier, later) => forcing(earlier, later) !== undefined,
    );
    return `${value}, if the writes take effect in the order ${order.join(", ")}`;
  });
  const [refuted, possible] = [true, false].map((isRefuted) =>
    clauses.filter((clause) => clause.startsWith("not") === isRefuted),
  );
  return `The read can return ${possible!.join("; or ")}${refuted!.map((clause) => `; ${clause}`).join("")}.`;
}

/** A topological order. The relation must have no cycle. */
function sorted(items: readonly number[], isBefore: (a: number, b: number) => boolean): readonly number[] {
  const first = items.find((item) => !items.some((other) => other !== item && isBefore(other, item)));
  if (first === undefined) return [];
  return [
    first,
    ...sorted(
      items.filter((item) => item !== first),
      isBefore,
    ),
  ];
}
