import { simulate, type Run } from "../../engine/sim/index.ts";
import {
  findHost,
  formatValue,
  mimeBundle,
  show,
  withDisplay,
  type PlotlyFigure,
  type SheetFigure,
  type SpaceTimeFigure,
} from "../../figures/index.ts";
import { milliseconds, Process, type ProtocolTypes } from "../../protocols/core/index.ts";
import { formatCount, formatList } from "../../text/index.ts";
import { inSlices, simulateWatched } from "../../tools/verify/index.ts";
import { sweepStepwise, type Experiment, type Sweep } from "../sweeps/index.ts";
import { comparisonChart } from "./chart.ts";
import { classEntrant, type ProtocolClass } from "./classes.ts";
import { timesOf, type Entrant } from "./entrant.ts";
import { libraryEntrant, protocolNames, type ProtocolName } from "./library.ts";
import { requestOf, requireOneOf, type CompareOptions, type Conditions, type Request } from "./options.ts";
import { never, resultOf, type Row } from "./rows.ts";
import { TimedRun } from "./timed-run.ts";
import { drawUnsafeRun } from "./unsafe-run.ts";

/** The result of {@link compare}. As the value of a cell, or in `show`, it draws its chart. */
export interface Compared {
  /** One for each protocol and each value of the option that is a list. */
  readonly rows: readonly Row[];
  readonly figure: PlotlyFigure;
  /**
   * Draws the first unsafe run of a protocol on its vote sheet.
   *
   * @param protocol by default the first one that has such a run.
   * @throws RangeError if it has none.
   */
  open(protocol?: ProtocolName | ProtocolClass | (string & {})): SheetFigure | SpaceTimeFigure;
}

/** One protocol under one set of conditions. */
interface Cell {
  readonly name: string;
  readonly conditions: Conditions;
  readonly entrant: Entrant;
  readonly isClass: boolean;
}

/**
 * Runs protocols side by side, with the same clients, network and faults, and checks every run for safety. A log first serves a
 * client, so that it has a leader. Then the fault strikes, and one command is timed from a client that is one message delay away.
 *
 * @param protocols names of the library's protocols, and your own classes.
 * @throws RangeError if an option is unknown or invalid, or the numbers would not be comparable.
 * @example
 * const result = await compare(["Multi-Paxos", "PBFT"], { fault: ["none", "leader crashes", "leader lies"] });
 * show(result);
 * show(result.open("Multi-Paxos"));
 */
export async function compare(
  protocols: readonly (ProtocolName | ProtocolClass)[],
  options: CompareOptions = {},
): Promise<Compared> {
  const request = requestOf(options);
  const cells = cellsOf(protocols, request);
  const { summary, runs } = await sweep(cells, request, options.signal);
  const results = cells.map(({ name, conditions }, index) => resultOf(name, conditions, summary[index]!));
  const rows = results.map(({ row }) => row);
  const figure = comparisonChart(request, results, notesOn(cells, rows, request));
  function open(protocol?: string | ProtocolClass): SheetFigure | SpaceTimeFigure {
    const name = typeof protocol === "function" ? protocol.name : protocol;
    if (name !== undefined) requireOneOf("protocol", name, [...new Set(cells.map((cell) => cell.name))]);
    for (const run of runs) {
      const cell = cells[run.parameters["cell"] as number]!;
      if ("measures" in run && run.measures["unsafe"] === 100 && (name ?? cell.name) === cell.name)
        return drawUnsafeRun(cell.name, cell.entrant, cell.conditions, run.seed);
    }
    throw new RangeError(
      `No run${name === undefined ? "" : ` of ${name}`} was unsafe, so there is none to open.`,
    );
  }
  const result = withDisplay({ rows, figure, open }, () => mimeBundle(figure));
  // tslab only ever prints the value of a cell.
  const value = (): string => (show(figure), "");
  return findHost().name === "tslab"
    ? Object.defineProperty(result, Symbol.for("nodejs.util.inspect.custom"), { value })
    : result;
}

function cellsOf(
  protocols: readonly (ProtocolName | ProtocolClass)[],
  { points, hasTimeout }: Request,
): readonly Cell[] {
  const given: unknown = protocols;
  if (!Array.isArray(given) || given.length === 0)
    throw new TypeError('compare needs a list of protocols, as in compare(["Multi-Paxos", "PBFT"]).');
  const cells = protocols.flatMap((protocol) => {
    const isClass = typeof protocol !== "string";
    if (!isClass) requireOneOf("protocol", protocol, protocolNames);
    else if (!(protocol?.prototype instanceof Process))
      throw new TypeError(
        `compare takes the names of protocols, and classes that extend Process; got ${formatValue(protocol, 60)}.`,
      );
    return points.map((conditions) =>
      isClass
        ? {
            name: protocol.name,
            conditions,
            isClass,
            entrant: classEntrant(protocol, conditions, hasTimeout),
          }
        : { name: protocol, conditions, isClass, entrant: libraryEntrant(protocol, conditions) },
    );
  });
  if (new Set(cells.map(({ name }) => name)).size < protocols.length)
    throw new RangeError(
      "Two of the protocols have the same name. List each once, and give each class a name of its own.",
    );
  const [log, single] = [true, false].map((isLog) => cells.find(({ entrant }) => entrant.isLog === isLog));
  if (log && single && points.some(({ clients }) => clients > 1))
    throw new RangeError(
      `${log.name} executes the command of every client, but ${single.name} decides only one value. Their numbers are comparable only with one client.`,
    );
  return cells;
}

function notesOn(
  cells: readonly Cell[],
  rows: readonly Row[],
  { hasTimeout, points }: Request,
): readonly string[] {
  const classes = [...new Set(cells.flatMap(({ name, isClass }) => (isClass ? name : [])))];
  const singles = [
    ...new Set(cells.flatMap(({ name, isClass, entrant }) => (isClass && !entrant.isLog ? name : []))),
  ];
  const limit = Math.min(...points.map((point) => timesOf(point).limit)) / 1e6;
  return [
    ...new Set(cells.flatMap(({ entrant }) => entrant.notes)),
    ...(singles.length > 0 && cells.some(({ entrant }) => entrant.isLog)
      ? [`Only one value is decided by ${formatList(singles)}.`]
      : []),
    ...(points.some(({ clients }) => clients > 1)
      ? [
          `A run's wait is that of its slowest client${cells[0]!.entrant.isLog ? "" : ", and all clients together count as one command"}.`,
        ]
      : []),
    ...(classes.length > 0 && !hasTimeout ? ["A class keeps its own timeouts."] : []),
    ...(rows.some(({ unanswered }) => unanswered > 0)
      ? [`A run without an answer after ${Number(limit.toPrecision(2))} s counts as infinitely slow.`]
      : []),
  ];
}

async function sweep(cells: readonly Cell[], { runs, seed }: Request, signal?: AbortSignal): Promise<Sweep> {
  const failures: Error[] = [];
  const [number, yesOrNo] = [
    { title: "", unit: "" },
    { title: "", unit: "", isYesOrNo: true },
  ] as const;
  const comparison: Experiment = {
    name: "compare",
    question: "How do the protocols compare?",
    parameters: { cell: [...cells.keys()] },
    measures: { wait: number, messages: number, writes: number, unanswered: yesOrNo, unsafe: yesOrNo },
    seeds: runs,
    run({ cell }, own) {
      try {
        return measure(cells[cell as number]!, own);
      } catch (error) {
        // A sweep would keep only the message, and go on.
        failures.push(error as Error);
        throw error;
      }
    },
  };
  const steps = sweepStepwise(comparison, { firstSeed: seed });
  const next = (): ReturnType<typeof steps.next> => {
    const step = steps.next();
    if (failures.length > 0) throw failures[0]!;
    return step;
  };
  return inSlices(
    { next },
    ({ done, total }) => `Comparing: ${done.toLocaleString("en")} of ${formatCount(total, "run")}`,
    signal,
  );
}

function measure({ entrant, conditions, isClass }: Cell, seed: number) {
  let timed!: TimedRun;
  const setup = () => (timed = new TimedRun(entrant, conditions, seed)).setup;
  // Only a learner's handler can fail to return.
  const run: Run<ProtocolTypes> = isClass ? simulateWatched(setup) : simulate(setup());
  const { wait, messages, writes, violation } = timed.measured(run);
  return {
    wait: wait === null ? never : wait / milliseconds(1),
    messages: wait === null ? null : messages,
    writes: wait === null ? null : writes,
    unanswered: wait === null && violation === null ? 100 : 0,
    unsafe: violation === null ? 0 : 100,
  };
}
