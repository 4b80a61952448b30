/** Derives the sheet of a run of PBFT from its sends, deliveries and executions. */
import { compareData, type NodeId, type PbftSheetLens } from "../../../protocols/core/index.ts";
import { distinct } from "../sheet.ts";
import { isAt, pbftHistoryOf, votesAt, type PbftHistory, type PbftPlace, type PbftRun } from "./events.ts";
import { brokenRulesIn, isClosed, type Conduct } from "./rules.ts";
import {
  hastyExecutionIn,
  type HalfBox,
  type PbftBox,
  type PbftColumn,
  type PbftSheet,
  type Phase,
} from "./sheet.ts";
import { valueInWords } from "./words.ts";

interface PbftReading {
  readonly sheet: PbftSheet;
  /** The place of each column. */
  readonly places: readonly PbftPlace[];
}

/** @param reserved the columns of a longer run that begins with this one, so that no box moves as that run is played. */
export function readPbft(
  run: PbftRun,
  lens: PbftSheetLens<unknown>,
  reserved?: readonly PbftPlace[],
): PbftReading {
  const { names, liars, hasNoCommits } = run;
  const { quorum } = lens;
  const history = pbftHistoryOf(run, lens);
  const begun = placesIn(history);
  const places = reserved ?? begun;
  const columns = places.map((place): PbftColumn => {
    const { view, value } = place;
    const hasBegun = value !== null && (place.isOffered ?? begun.some((other) => isAt(place, other)));
    const proposed = hasBegun ? [valueInWords(value)] : [];
    const boxes = names.map((_, replica) =>
      boxOf({ ...history, replica, place, quorum, liars, hasNoCommits }, proposed, places),
    );
    const isChosen = boxes.some((box) => box.hasExecuted && hastyExecutionIn(box) === undefined);
    return {
      view,
      label: `view ${view}`,
      owner: names[view % names.length] ?? null,
      proposed,
      isFast: false,
      boxes,
      verdict: isChosen ? { kind: "chosen", values: proposed } : { kind: "withheld", values: [] },
    };
  });
  const rows = names.map((name, node) => ({ name, ...(liars.includes(node) && { isLiar: true as const }) }));
  return { sheet: { rows, columns, quorum, ...(hasNoCommits && { hasNoCommits }) }, places };
}

/** The views that ended before anything was proposed get no column. */
function placesIn({ said, executions }: PbftHistory): readonly PbftPlace[] {
  const votes = [
    ...said.flatMap((one) => (one.kind === "viewChange" ? (one.certificate ?? []) : one)),
    ...executions,
  ];
  const views = distinct([...votes, ...said].map(({ view }) => view)).toSorted((a, b) => a - b);
  const first = votes.length === 0 ? (views.at(-1) ?? 0) : Math.min(...votes.map(({ view }) => view));
  return distinct([first, ...views.filter((view) => view > first)]).flatMap((view): readonly PbftPlace[] => {
    const values = distinct(votes.flatMap((vote) => (vote.view === view ? vote.value : [])));
    return values.length === 0
      ? [{ view, value: null }]
      : values.toSorted(compareData).map((value) => ({ view, value }));
  });
}

/** @param proposed the column's value, once somebody has named it. Until then, no box is closed. */
function boxOf(box: Conduct, proposed: readonly string[], places: readonly PbftPlace[]): PbftBox {
  const { said, heard, executions, replica, place, liars } = box;
  const isLiar = liars.includes(replica);
  const half = (phase: Phase): HalfBox => {
    const listeners = votesAt(place, phase, heard).flatMap(({ by, to }): NodeId[] =>
      by === replica ? [to] : [],
    );
    return {
      isSent: votesAt(place, phase, said).some(({ by }) => by === replica),
      isClosed: !isLiar && proposed.length > 0 && isClosed(box, phase),
      ...(isLiar && { listeners: distinct(listeners).toSorted((a, b) => a - b) }),
    };
  };
  const [prepare, commit] = [half("prepare"), half("commit")];
  return {
    prepare,
    commit,
    votes: commit.isSent ? proposed : [],
    state: prepare.isClosed ? "closed" : "open",
    hasExecuted: executions.some((one) => one.by === replica && isAt(place, one)),
    brokenRules: isLiar ? [] : brokenRulesIn(box),
    ...viewChangeIn(box, places),
  };
}

function viewChangeIn(
  { said, replica, place }: Conduct,
  places: readonly PbftPlace[],
): Pick<PbftBox, "promise" | "certificate"> {
  const proposals = votesAt(place, "prepare", said).filter((one) => one.kind === "prePrepare");
  const enclosed = proposals
    .flatMap(({ reports }) => reports)
    .find(({ signer, view }) => signer === replica && view === place.view);
  const sent = said
    .filter((one) => one.kind === "viewChange")
    .find(({ by, view }) => by === replica && view === place.view);
  const report = enclosed ?? sent;
  if (report === undefined) return {};
  const { certificate } = report;
  const isCounted = enclosed !== undefined || proposals.length === 0;
  const reports = places.findIndex((other) => certificate !== null && isAt(other, certificate));
  if (reports === -1) return { promise: { isCounted, reports: null } };
  const fate = certificate!.value === place.value ? "adopted" : "not adopted";
  return { promise: { isCounted, reports }, certificate: enclosed === undefined ? "reported" : fate };
}
