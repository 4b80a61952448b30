/** Runs of lesson 09's class with a liar, and their sheets. */
import { ClassSource, type ProcessClass } from "../../../../src/course/listings/class-source.ts";
import { pbftProtocol } from "../../../../src/course/listings/pbft-protocol.ts";
import { Replicas, request } from "../../../../src/course/listings/pbft-runs.ts";
import { wardNames } from "../../../../src/course/listings/subject.ts";
import { readPbft, type Sheet } from "../../../../src/figures/sheet/index.ts";
import type { PbftSheet } from "../../../../src/figures/sheet/pbft/sheet.ts";
import { ruleLabel } from "../../../../src/figures/sheet/pbft/words.ts";
import { createRandom, type PbftSheetLens, type PbftVote } from "../../../../src/protocols/core/index.ts";
import { classIn } from "../../../course/listings/lessons.ts";

export const Replica = await classIn("09-byzantine");

const source = new ClassSource(Replica);

export const without = (letter: string): ProcessClass =>
  source.copy({
    without: source.methods.flatMap(({ lines }) => lines).find((line) => line.letter === letter)!,
  });

export function sheetOf({ events, liars, correct }: Replicas): PbftSheet {
  const n = liars.length + correct.length;
  const lens = pbftProtocol(Replica, n).phrases!.picture!.pbftSheet as PbftSheetLens<unknown>;
  return readPbft({ names: wardNames(n), events, liars }, lens).sheet;
}

export const redMarksIn = (sheet: Sheet): readonly string[] =>
  (sheet as PbftSheet).columns.flatMap((column) =>
    column.boxes.flatMap(({ brokenRules }, row) =>
      brokenRules.map((rule) => `${sheet.rows[row]!.name}, ${column.label}: ${ruleLabel(rule, column)}`),
    ),
  );

/**
 * Four replicas go through three views. In each round, a random few hear one kind of message about one request, from the liar
 * and from some of those that have sent it. The liar signs anything but forges nothing.
 */
export function randomRun(Class: ProcessClass, seed: number): Replicas {
  const random = createRandom(seed);
  const liar = seed % 4;
  const run = new Replicas({ Class }, 4, [liar]);
  const some = <T>(items: readonly T[], share: number): readonly T[] =>
    items.filter(() => random.chance(share));
  const pass = (kind: string, vote: Partial<PbftVote>, receivers: readonly number[], share = 0.95): void => {
    for (const { from, to, message } of some(run.sentOf(kind), share))
      if (receivers.includes(to) && message["view"] === vote.view && message["value"] === vote.value)
        run.supply(from, to, message);
  };
  const propose = (view: number, value: string): void => {
    const receivers = some(run.correct, 0.85);
    const own = { view, signer: liar, certificate: null };
    if (view % 4 === liar) {
      const signed = run
        .sentOf("viewChange")
        .flatMap(({ to, message: { view: asked, signer, certificate } }) =>
          to === liar && asked === view ? { view, signer, certificate } : [],
        );
      const reports = view === 0 ? [] : [own, ...some(signed, random.pick([0, 0.7, 1]))];
      for (const to of receivers) run.supply(liar, to, { kind: "prePrepare", view, value, reports });
      return;
    }
    if (view > 0) run.supply(liar, view % 4, { kind: "viewChange", ...own });
    pass("viewChange", { view }, [view % 4], 0.7);
    run.request(view % 4, request(value));
    for (const proposed of ["drains", "pumps"]) pass("prePrepare", { view, value: proposed }, receivers);
  };
  const vote = (view: number, value: string, share: number): void => {
    for (const kind of ["prepare", "commit"]) {
      const receivers = kind === "commit" ? run.correct : some(run.correct, share);
      for (const to of receivers) run.supply(liar, to, { kind, view, value });
      pass(kind, { view, value }, receivers);
    }
  };
  for (const view of [0, 1, 2]) {
    for (const node of view === 0 ? [] : some(run.correct, 0.75)) run.timer(node, "timeout");
    // The messages of the previous view may arrive late.
    for (const value of view === 0 ? [] : some(["drains", "pumps"], 0.5)) vote(view - 1, value, 1);
    for (const value of random.chance(0.5) ? ["drains", "pumps"] : ["pumps", "drains"]) {
      propose(view, value);
      vote(view, value, random.pick([0.3, 0.7, 1]));
    }
  }
  return run;
}
