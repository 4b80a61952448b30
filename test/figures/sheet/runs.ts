import { crash, restart } from "../../../src/course/scenarios/schedule.ts";
import { historyOf } from "../../../src/figures/sheet/history.ts";
import { lensFor } from "../../../src/figures/sheet/lens.ts";
import { observersSheet } from "../../../src/figures/sheet/observer.ts";
import { proposersSheet } from "../../../src/figures/sheet/proposer.ts";
import type { Sheet } from "../../../src/figures/sheet/sheet.ts";
import { simulate, type Trace } from "../../../src/engine/sim/index.ts";
import { createRandom, majority, milliseconds, nodes } from "../../../src/protocols/core/index.ts";
import {
  fixedBackoff,
  propose,
  singleDecree,
  type Roles,
} from "../../../src/protocols/single-decree/index.ts";

export const values = ["drains", "pumps"];

/** Three proposers among `count` acceptors, with loss, duplicates and a restart, cut off at a random moment. */
export function randomRun(seed: number, count: number, roles: Partial<Roles<string>> = {}, maxMs = 110) {
  const random = createRandom(seed, "sheet");
  const untilTime = milliseconds(random.integer(46, maxMs));
  const [down, at] = [random.integer(0, count - 1), random.integer(0, untilTime - milliseconds(4))];
  const retry = fixedBackoff({ roundTrip: milliseconds(30), first: milliseconds(10) });
  return simulate({
    protocol: singleDecree<string>({ quorums: majority(nodes(count)), learners: [count], roles, retry }),
    nodes: count + 1,
    seed,
    untilTime,
    network: {
      latency: { kind: "uniform", min: milliseconds(1), max: milliseconds(22) },
      loss: 0.25,
      duplication: 0.1,
      ordering: "any",
    },
    schedule: [
      ...[0, 1, 2].map((node) => propose(node, random.pick(values), milliseconds(random.integer(0, 45)))),
      crash(down, at),
      restart(down, at + milliseconds(2)),
    ],
  });
}

/** The observer's sheet, or that of the proposer of a column. */
export function sheetOf(trace: Trace, column?: number): Sheet {
  const history = historyOf(trace, lensFor(trace));
  return column === undefined ? observersSheet(history) : proposersSheet(history, column);
}

export const brokenRulesIn = ({ columns }: Sheet) =>
  columns.flatMap((column) => [column, ...column.boxes]).flatMap(({ fault }) => fault?.kind ?? []);
