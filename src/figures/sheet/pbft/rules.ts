/** The rules of PBFT that a sheet marks in red. If the correct replicas keep them all, they cannot execute different requests. */
import type { NodeId, PbftReport } from "../../../protocols/core/index.ts";
import { distinct } from "../sheet.ts";
import { isAt, votesAt, type PbftHistory, type PbftPlace, type Said } from "./events.ts";
import { phases, type BrokenPbftRule, type Phase } from "./sheet.ts";

/** A correct replica's box. */
export interface Conduct extends PbftHistory {
  readonly replica: NodeId;
  readonly place: PbftPlace;
  readonly quorum: number;
  readonly liars: readonly NodeId[];
  readonly hasNoCommits: true | undefined;
}

const ownIn = ({ said, replica }: Conduct): readonly Said[] => said.filter(({ by }) => by === replica);

const voteIn = (box: Conduct, phase: Phase): Said | undefined => votesAt(box.place, phase, ownIn(box))[0];

/** What the replica had said while this half of its box was empty. */
function saidBefore(box: Conduct, phase: Phase): readonly Said[] {
  const end = voteIn(box, phase)?.at ?? Infinity;
  return ownIn(box).filter(({ at }) => at < end);
}

const hadLeft = (box: Conduct, phase: Phase): boolean =>
  saidBefore(box, phase).some(({ view }) => view > box.place.view);

const hadVotedOtherwise = (box: Conduct): boolean =>
  saidBefore(box, "prepare").some(
    (one) => (one.kind === "prepare" || one.kind === "prePrepare") && one.view === box.place.view,
  );

export const isClosed = (box: Conduct, phase: Phase): boolean =>
  hadLeft(box, phase) || hadVotedOtherwise(box);

export const brokenRulesIn = (box: Conduct): readonly BrokenPbftRule[] => [
  ...brokenByViewChange(box),
  ...brokenByPrepare(box),
  ...phases.flatMap((phase) =>
    voteIn(box, phase) && hadLeft(box, phase) ? { kind: "late" as const, phase } : [],
  ),
  ...withoutQuorum(box, "prepare", voteIn(box, "commit")),
  ...withoutQuorum(
    box,
    "commit",
    box.hasNoCommits
      ? undefined
      : box.executions.find((one) => one.by === box.replica && isAt(box.place, one)),
  ),
];

/** A replica need not wait for its own message, so that one completes a quorum as soon as it is sent. */
function withoutQuorum(
  box: Conduct,
  phase: Phase,
  deed: { readonly at: number } | undefined,
): readonly BrokenPbftRule[] {
  if (deed === undefined) return [];
  const sendersOf = (messages: readonly Said[]): number =>
    distinct(votesAt(box.place, phase, messages).flatMap(({ at, by }) => (at < deed.at ? by : []))).length;
  const received = box.heard.filter(({ to }) => to === box.replica);
  const isEnough = sendersOf([...ownIn(box), ...received]) >= box.quorum;
  return isEnough ? [] : [{ kind: "too few", of: phase, count: sendersOf(received) }];
}

function brokenByPrepare(box: Conduct): readonly BrokenPbftRule[] {
  const vote = voteIn(box, "prepare");
  if (vote === undefined) return [];
  const { view, value } = box.place;
  const reports = reportsBehind(vote, box);
  const count = distinct(reports.flatMap((report) => (report.view === view ? report.signer : []))).length;
  const certificates = reports.flatMap(({ certificate }) => certificate ?? []);
  const highest = certificates.filter((one) => certificates.every((other) => other.view <= one.view));
  const ignored = highest.some((one) => one.value === value) ? undefined : highest[0];
  return [
    ...(hadVotedOtherwise(box) ? [{ kind: "two votes" } as const] : []),
    ...(view > 0 && count < box.quorum ? [{ kind: "too few", of: "report", count } as const] : []),
    ...(ignored === undefined ? [] : [{ kind: "ignored", ...ignored } as const]),
  ];
}

/** The reports in a primary's own pre-prepare, or in the one that a backup has answered. */
function reportsBehind(vote: Said, { heard, place, replica }: Conduct): readonly PbftReport[] {
  const received = votesAt(place, "prepare", heard).filter(({ to, at }) => to === replica && at < vote.at);
  return [...received, vote].findLast((one) => one.kind === "prePrepare")?.reports ?? [];
}

function brokenByViewChange(box: Conduct): readonly BrokenPbftRule[] {
  const own = ownIn(box);
  const report = own.filter((one) => one.kind === "viewChange").find(({ view }) => view === box.place.view);
  if (report === undefined) return [];
  const { certificate } = report;
  const omitted = own
    .filter((one) => one.kind === "commit")
    .findLast(({ at, view }) => at < report.at && view < report.view && view > (certificate?.view ?? -1));
  // A liar may have signed anything.
  const supporters = votesAt(certificate ?? box.place, "prepare", box.said).filter(
    ({ at }) => at < report.at,
  );
  const isInvented =
    certificate !== null && distinct([...box.liars, ...supporters.map(({ by }) => by)]).length < box.quorum;
  return [
    ...(omitted === undefined
      ? []
      : [{ kind: "omitted", view: omitted.view, value: omitted.value } as const]),
    ...(isInvented ? [{ kind: "invented", ...certificate } as const] : []),
  ];
}
