import type { NodeId } from "../../../protocols/core/index.ts";
import {
  fastExplicit,
  fastFlexible,
  type FastQuorums,
  type FastSizes,
  type ListedQuorums,
  type Pick,
  type Report,
  type Round,
} from "../../../protocols/fast-paxos/index.ts";
import type { Port } from "../../core/port.ts";
import type { CallSources } from "../../core/transcript.ts";

type Reports = readonly Report<string>[];

export interface FastRecoveryModule {
  readonly mayBeChosen: (vote: Report<string>, reports: Reports, quorums: FastQuorums) => boolean;
  readonly pick: (reports: Reports, quorums: FastQuorums, isFast: (round: Round) => boolean) => Pick<string>;
}

/** A fast quorum system as plain data. */
export type FastQuorumSpec =
  | { readonly kind: "sizes"; readonly acceptors: readonly NodeId[]; readonly sizes: FastSizes }
  | ({ readonly kind: "listed" } & ListedQuorums);

export interface FastRecoveryCalls {
  /** @param nth the index of the vote in the reports. */
  mayBeChosen(nth: number, reports: Reports, quorums: FastQuorumSpec): boolean;
  /** @param fast - the rounds that are fast. */
  pick(reports: Reports, quorums: FastQuorumSpec, fast: readonly Round[]): Pick<string>;
}

export const port: Port<FastRecoveryModule, FastRecoveryCalls> = {
  file: "fast-recovery.ts",
  exports: ["mayBeChosen", "pick"],
  calls: {
    mayBeChosen: ({ mayBeChosen }, nth, reports, quorums) =>
      mayBeChosen(reports[nth]!, reports, fastQuorums(quorums)),
    pick: ({ pick }, reports, quorums, fast) =>
      pick(reports, fastQuorums(quorums), (round) => fast.includes(round)),
  },
  provides: {},
};

/** @throws QuorumError if a required intersection is missing. */
export function fastQuorums(spec: FastQuorumSpec): FastQuorums {
  return spec.kind === "sizes" ? fastFlexible(spec.acceptors, spec.sizes) : fastExplicit(spec);
}

/** A solution may not import the constructors of fast quorums, so the printed calls spell the quorum system out. */
function quorumsSource(source: (data: unknown) => string, spec: FastQuorumSpec): string {
  const acceptors = source(spec.acceptors);
  const test = (kind: keyof FastSizes): string =>
    spec.kind === "sizes"
      ? `(set) => set.filter((n) => ${acceptors}.includes(n)).length >= ${spec.sizes[kind]}`
      : `(set) => ${source(spec[kind])}.some((q) => q.every((n) => set.includes(n)))`;
  const sizes = spec.kind === "sizes" ? `, sizes: ${source(spec.sizes)}` : "";
  return `{ name: "quorums", acceptors: ${acceptors}${sizes}, isFastQuorum: ${test("fast")}, isClassicQuorum: ${test("classic")}, isPhase1Quorum: ${test("phase1")} }`;
}

export const sources: CallSources<FastRecoveryCalls> = {
  // The vote has to be the very object that is in the reports.
  mayBeChosen: (source, nth, reports, spec) =>
    `((reports) => mayBeChosen(reports[${nth}]!, reports, ${quorumsSource(source, spec)}))(${source(reports)})`,
  pick: (source, reports, spec, fast) =>
    `pick(${source(reports)}, ${quorumsSource(source, spec)}, (round) => ${source(fast)}.includes(round))`,
};
