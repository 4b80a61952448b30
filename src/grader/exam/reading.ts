import { checkLinearizability, register } from "../../protocols/properties/index.ts";
import { historyTimeline } from "../../figures/index.ts";
import { precedes, type Call } from "./call.ts";
import { count, maxBy, setOf, type Answer, type Choices, type Kind } from "./kind.ts";
import { explainRead } from "./reading-reason.ts";

export interface Calls {
  readonly calls: readonly Call[];
  /** The read whose result is asked for. */
  readonly asked: Call;
}

const values = [0, 1, 2, 3, 4];

/** Four clients make seven calls on an atomic register. A call is invoked, takes effect and returns in three separate steps. */
function draw(choices: Choices): Calls {
  const written = values.slice(1);
  const unanswered = choices.pick(written);
  const waiting = choices.shuffle([...written, null, null, null]);
  const calls: Call[] = [];
  const open = new Map<number, { writes: number | null; invokedAt: number; seen?: number }>();
  let [held, time] = [0, 0];
  const close = (client: number, returnedAt: number): void => {
    const { writes, invokedAt, seen } = open.get(client)!;
    calls.push({
      client,
      kind: writes === null ? "read" : "write",
      value: writes ?? seen!,
      invokedAt,
      returnedAt,
    });
    open.delete(client);
  };
  while (waiting.length > 0 || [...open.values()].some(({ writes }) => writes !== unanswered)) {
    const client = choices.integer(0, 3);
    const call = open.get(client);
    if (call === undefined) {
      const writes = waiting.pop();
      if (writes !== undefined) open.set(client, { writes, invokedAt: ++time });
    } else if (call.seen === undefined) call.seen = held = call.writes ?? held;
    else if (call.writes !== unanswered) close(client, ++time);
  }
  for (const client of open.keys()) close(client, Infinity);
  return { calls, asked: choices.pick(calls.filter(({ kind }) => kind === "read")) };
}

/** Whether some order of the calls explains every read. A write without a reply can always come last, where it has no effect. */
const hasOrder = (calls: readonly Call[], isBefore: typeof precedes, held = 0): boolean =>
  calls.length === 0 ||
  calls.some(
    (call) =>
      (call.kind === "write" || call.value === held) &&
      !calls.some((other) => isBefore(other, call)) &&
      hasOrder(
        calls.filter((other) => other !== call),
        isBefore,
        call.value,
      ),
  );

/** The values that make the history pass a test, when they are filled in as the result of the read. */
const possible = ({ calls, asked }: Calls, isAllowed: (calls: readonly Call[]) => boolean): Answer => [
  setOf(
    values.filter((value) => isAllowed(calls.map((call) => (call === asked ? { ...call, value } : call)))),
  ),
];

/** The calls in the form that the checker and the figure take. */
const historyOf = (calls: readonly Call[]) =>
  calls.map(({ client, kind, value, invokedAt, returnedAt }) => {
    const invoked = { client, invokedAt, operation: kind === "read" ? { kind } : { kind, value } };
    return returnedAt === Infinity
      ? { ...invoked, returnedAt: null }
      : { ...invoked, returnedAt, result: kind === "read" ? value : ("ok" as const) };
  });

/** What may a read of a linearizable register return? The aim is the number of possible values. */
export const reading: Kind<Calls, number> = {
  title: "A linearizable register",
  introduction:
    "A <i>register</i> holds one value, which a write replaces and a read returns. Four clients use a linearizable register, whose " +
    "initial value is 0. Each diagram shows a separate run. A bar spans one operation from its invocation to its return, and " +
    "“read → 2” is a read that returned 2. One write in each run never returns, and is not retried: it may take effect once, at " +
    "any time after its invocation, or not at all.",
  notation: [],
  height: 205,
  tables: 2,
  aim: (random) => random.integer(1, 3),
  draw,
  goals: ({ calls, asked }, [answer], aim) => [
    count(calls, (call) => call.kind === "write" && !precedes(asked, call)) >= 3,
    answer!.split(",").length === aim,
    new Set(calls.map(({ client }) => client)).size === 4,
  ],
  key: (table) =>
    possible(table, (calls) => checkLinearizability(historyOf(calls), register(0)).kind === "linearizable"),
  rule: (table) => possible(table, (calls) => hasOrder(calls, precedes)),
  reasons: (table) => [explainRead(table.calls, table.asked, values)],
  misconceptions: {
    "a read returns the last completed write": {
      answer({ calls, asked }) {
        const completed = calls.filter((call) => call.kind === "write" && precedes(call, asked));
        return [String(completed.length === 0 ? 0 : maxBy(completed, ({ returnedAt }) => returnedAt).value)];
      },
    },
    "a read returns any write that overlaps it": {
      answer: ({ calls, asked }) => [
        setOf(
          calls
            .filter((call) => call.kind === "write" && !precedes(call, asked) && !precedes(asked, call))
            .map(({ value }) => value),
        ),
      ],
    },
    "other reads do not matter": {
      answer: ({ calls, asked }) =>
        possible({ asked, calls: calls.filter((call) => call.kind === "write" || call === asked) }, (rest) =>
          hasOrder(rest, precedes),
        ),
    },
    "only each client's own order matters": {
      answer: (table) =>
        possible(table, (calls) => hasOrder(calls, (a, b) => a.client === b.client && precedes(a, b))),
    },
    "a write without a reply has no effect": {
      answer(table) {
        const unanswered = table.calls.find(({ returnedAt }) => returnedAt === Infinity)!;
        return [
          setOf(
            reading
              .rule(table)[0]!
              .split(", ")
              .filter((value) => value !== String(unanswered.value)),
          ),
        ];
      },
    },
  },
  form({ calls, asked }) {
    const placeOf = (call: Call): string =>
      [
        call.kind,
        count(calls, (other) => precedes(other, call)),
        count(calls, (other) => precedes(call, other)),
      ].join();
    const sourceOf = (read: Call): readonly string[] =>
      calls.filter(({ kind, value }) => kind === "write" && value === read.value).map(placeOf);
    return calls
      .map((call) =>
        [placeOf(call), call === asked ? "?" : sourceOf(call), call.returnedAt === Infinity].join(),
      )
      .sort()
      .join();
  },
  html({ calls, asked }) {
    // The figure must not contain the result, not even in a tooltip.
    const unknown = -1;
    return historyTimeline(
      historyOf(calls.map((call) => (call === asked ? { ...call, value: unknown } : call))),
      {
        title: "",
        axis: "time",
        width: 680,
        nameOf: (client) => `client ${client + 1}`,
        specification: {
          describe: (operation, observed) =>
            "value" in operation
              ? `write ${operation.value}${observed === null ? " (never returns)" : ""}`
              : `read → ${observed !== null && observed.result !== unknown ? observed.result : "?"}`,
        },
      },
    ).svg;
  },
  prompts: () => ["List every value that the read marked “?” could have returned."],
};
