/** What the check of lesson 09's listing demands of the correct replicas: agreement, and the steps of the proof. */
import {
  compareData,
  formatData,
  sameData,
  type NodeId,
  type Observation,
  type Property,
} from "../../protocols/core/index.ts";
import { agreement } from "../../protocols/properties/index.ts";
import { formatList } from "../../text/index.ts";
import type { ListedPbft, Vote } from "./pbft-protocol.ts";

type V = ListedPbft;

export function executionsAgree(): Property<V> {
  const property: Property<V> = agreement();
  return {
    ...property,
    violation: (memory) => property.violation(memory)?.replaceAll("decided", "executed") ?? null,
  };
}

/** What a correct replica has said or done. */
interface Deed {
  readonly node: NodeId;
  readonly kind: "support" | "commit" | "viewChange" | "execution";
  readonly view: number;
  readonly value: string | null;
}

/** The view of an execution whose decision does not name one. */
const anyView = -1;

function deedIn(node: NodeId, event: Observation<V>): Deed | undefined {
  if (event.kind === "decide") {
    const { view = anyView, value } = event.decision as Partial<Vote>;
    return { node, kind: "execution", view, value: value! };
  }
  if (event.kind !== "send") return undefined;
  const { message } = event;
  if (message.kind === "viewChange") return { node, kind: "viewChange", view: message.view, value: null };
  const kind =
    message.kind === "commit"
      ? "commit"
      : ["prePrepare", "prepare"].includes(message.kind)
        ? "support"
        : undefined;
  return kind && { node, kind, view: message.view, value: message.value };
}

/**
 * A property that judges each new deed by the earlier ones. It remembers only what `kept` returns, in a sorted list, because a
 * search has a state for each memory.
 */
function onDeeds(
  name: string,
  liar: NodeId,
  kept: (deed: Deed) => Deed | undefined,
  problemWith: (
    deed: Deed,
    earlier: readonly Deed[],
    event: Observation<V>,
  ) => string | null | false | undefined,
): Property<V, { readonly deeds: readonly Deed[]; readonly problem: string | null }> {
  return {
    name,
    initial: { deeds: [], problem: null },
    watches: ["send", "decide"],
    observe(memory, node, event) {
      const deed = node === liar ? undefined : deedIn(node, event);
      if (deed === undefined || memory.problem !== null) return memory;
      const problem = problemWith(deed, memory.deeds, event);
      if (typeof problem === "string") return { ...memory, problem };
      const added = kept(deed);
      const isNew = added !== undefined && !memory.deeds.some((other) => sameData(other, added));
      return isNew ? { ...memory, deeds: [...memory.deeds, added].sort(compareData) } : memory;
    },
    violation: ({ problem }) => problem,
  };
}

const only =
  (...kinds: readonly Deed["kind"][]) =>
  (deed: Deed): Deed | undefined =>
    kinds.includes(deed.kind) ? deed : undefined;
const inWords = ({ value, view }: Vote | Deed): string => `${formatData(value)} in view ${view}`;
const countFor = ({ view, value }: Vote | Deed, deeds: readonly Deed[]): number =>
  deeds.filter((other) => other.view === view && other.value === value).length;

/** A commit claims a certificate. */
export const oneCertificateInAView = (liar: NodeId): Property<V> =>
  onDeeds(
    "a view has certificates for at most one request",
    liar,
    (deed) => (deed.kind === "commit" ? { ...deed, node: 0 } : undefined),
    ({ kind, view, value }, earlier) => {
      const rival =
        kind === "commit" && earlier.find((other) => other.view === view && other.value !== value);
      return (
        rival &&
        `correct replicas claim certificates for both ${formatList([rival.value, value].sort(compareData).map(formatData))} in view ${view}`
      );
    },
  );

/** A false certificate may take many steps to do harm, so this checks each one. The liar is counted as supporting everything. */
export const certificatesAreSupported = (
  liar: NodeId,
  quorum: number,
  name = "a certificate has the votes of a quorum",
): Property<V> =>
  onDeeds(name, liar, only("support"), (deed, earlier, event) => {
    const reported =
      event.kind === "send" && event.message.kind === "viewChange" ? event.message.certificate : null;
    const claim = deed.kind === "commit" ? deed : reported;
    return (
      claim &&
      countFor(claim, earlier) + 1 < quorum &&
      `node ${deed.node} claims a certificate for ${inWords(claim)}, which no quorum has supported`
    );
  });

/** Likewise, a hasty execution does harm only in a later view. */
export const executionsAreSupported = (
  liar: NodeId,
  quorum: number,
  name = "an executed request has the commits of a quorum",
): Property<V> =>
  onDeeds(
    name,
    liar,
    only("commit"),
    ({ kind, node, view, value }, earlier) =>
      kind === "execution" &&
      quorum > 1 &&
      !earlier.some(
        (commit) =>
          [commit.view, anyView].includes(view) &&
          commit.value === value &&
          countFor(commit, earlier) + 1 >= quorum,
      ) &&
      `node ${node} executes ${formatData(value)} without the commits of a quorum`,
  );

/** Step 1 of the proof: a replica that has committed and has asked for a later view did so in that order, and reported it. */
export const certificatesAreReported = (liar: NodeId): Property<V> =>
  onDeeds("step 1 of the proof", liar, only("commit", "viewChange"), (deed, earlier, event) => {
    const { node, kind, view } = deed;
    const own = earlier.filter((other) => other.node === node);
    if (kind === "commit") {
      const left = own.find((other) => other.kind === "viewChange" && other.view > view);
      return left && `node ${node} commits ${inWords(deed)} after it has asked for view ${left.view}`;
    }
    if (event.kind !== "send" || event.message.kind !== "viewChange") return null;
    const { certificate } = event.message;
    const covers = (commit: Deed): boolean =>
      certificate !== null &&
      (certificate.view > commit.view ||
        (certificate.view === commit.view && certificate.value === commit.value));
    const hidden = own.findLast((other) => other.kind === "commit" && !covers(other));
    const reported = certificate === null ? "no certificate" : `a certificate for ${inWords(certificate)}`;
    return (
      hidden &&
      `node ${node} asks for view ${view} with ${reported}, although it has committed ${inWords(hidden)}`
    );
  });

/** This only explains an attack, since nobody heeds a pre-prepare that a backup sends. */
export const oneRequestInAView = (liar: NodeId): Property<V> =>
  onDeeds(
    "the rule of one request in a view",
    liar,
    only("support"),
    ({ kind, node, view, value }, earlier) => {
      const other =
        kind === "support" &&
        earlier.find((one) => one.node === node && one.view === view && one.value !== value);
      return (
        other &&
        `node ${node} supports both ${formatData(other.value)} and ${formatData(value)} in view ${view}`
      );
    },
  );

/** The steps that concern a backup's reading of a pre-prepare. They only explain an attack, since a safe variant may have other evidence. */
export const selectionsAreRepeated = (liar: NodeId, quorum: number): readonly Property<V>[] => [
  onSupport("step 1 of the proof", liar, ({ view, reports }) => {
    const { size } = new Set(reports.flatMap((report) => (report.view === view ? report.signer : [])));
    return view > 0 && size < quorum ? "although no quorum has reported for that view" : null;
  }),
  onSupport("step 3 of the proof", liar, ({ value, reports }) => {
    const [highest] = reports.flatMap(({ certificate }) => certificate ?? []).sort((a, b) => b.view - a.view);
    return highest && highest.value !== value
      ? `although the highest certificate reported is for ${inWords(highest)}`
      : null;
  }),
];

type PrePrepare = Extract<V["message"], { kind: "prePrepare" }>;

const onSupport = (
  name: string,
  liar: NodeId,
  objection: (prePrepare: PrePrepare) => string | null,
): Property<V, { readonly latest: PrePrepare | null; readonly problem: string | null }> => ({
  name,
  initial: { latest: null, problem: null },
  observe(memory, node, event) {
    if (event.kind === "message")
      return { ...memory, latest: event.message.kind === "prePrepare" ? event.message : null };
    const { latest } = memory;
    if (node === liar || latest === null || event.kind !== "send" || event.message.kind !== "prepare")
      return memory;
    const why = objection(latest);
    return why === null ? memory : { ...memory, problem: `node ${node} supports ${inWords(latest)}, ${why}` };
  },
  violation: ({ problem }) => problem,
});
