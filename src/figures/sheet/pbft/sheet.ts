/**
 * What PBFT adds to a vote sheet. A column still has one value, so a view in which two were proposed has two columns. A commit
 * takes the place of a vote, and a view-change that of a promise.
 */
import type { Box, Column, Sheet } from "../sheet.ts";

export interface PbftSheet extends Sheet {
  readonly quorum: number;
  readonly columns: readonly PbftColumn[];
  /** A protocol that is not yet PBFT executes on a quorum of prepares, and the second half of a box shows that. */
  readonly hasNoCommits?: true;
  /** The reader is the liar. */
  readonly isPlayed?: true;
}

export interface PbftColumn extends Column {
  readonly view: number;
  readonly boxes: readonly PbftBox[];
}

export const phases = ["prepare", "commit"] as const;
export type Phase = (typeof phases)[number];

/** A primary's pre-prepare counts as its prepare. */
export interface PbftBox extends Box, Readonly<Record<Phase, HalfBox>> {
  readonly hasExecuted: boolean;
  /** What became of the certificate that the view-change reports. It stays `reported` unless a pre-prepare encloses it. */
  readonly certificate?: "reported" | "adopted" | "not adopted";
  /** The rules that a correct replica has broken here. A liar has no rules. */
  readonly brokenRules: readonly BrokenPbftRule[];
  readonly offer?: PbftOffer;
}

/** In a game, the step that a tap on the box asks of its replica. */
export interface PbftOffer {
  readonly step: "timeout" | "prePrepare" | "prepares";
  /** The letter of the line that has just refused it. */
  readonly refusedBy?: string;
}

export interface HalfBox {
  readonly isSent: boolean;
  /** It was empty when its replica left the view, or voted for another value in it. */
  readonly isClosed: boolean;
  /** The rows at which a liar's message has arrived. */
  readonly listeners?: readonly number[];
}

export type BrokenPbftRule =
  | { readonly kind: "two votes" }
  | { readonly kind: "late"; readonly phase: Phase }
  /** The replica voted, committed or executed when it had received only so many of these, which is not a quorum. */
  | { readonly kind: "too few"; readonly of: "report" | Phase; readonly count: number }
  /**
   * Its vote ignores the highest certificate in the pre-prepare, or its view-change omits its latest certificate, or reports one
   * that no quorum had prepared.
   */
  | { readonly kind: "ignored" | "omitted" | "invented"; readonly view: number; readonly value: string };

export const isPbft = (sheet: Sheet): sheet is PbftSheet => sheet.quorum !== undefined;

export const nameOfPhase = (phase: Phase, { hasNoCommits }: Pick<PbftSheet, "hasNoCommits">): string =>
  phase === "commit" && hasNoCommits ? "execute" : phase;

export const rowsWhere = ({ boxes }: PbftColumn, test: (box: PbftBox) => boolean): readonly number[] =>
  boxes.flatMap((box, row) => (test(box) ? row : []));

/** The rule that is broken if the box's replica has executed without a quorum of commits. */
export const hastyExecutionIn = ({ brokenRules }: Pick<PbftBox, "brokenRules">): BrokenPbftRule | undefined =>
  brokenRules.find((rule) => rule.kind === "too few" && rule.of === "commit");

/** A box has room for the words of one rule. A hasty execution comes first, because nothing else in the box shows it. */
export const mainRuleOf = (box: PbftBox): BrokenPbftRule | undefined =>
  hastyExecutionIn(box) ?? box.brokenRules[0];
