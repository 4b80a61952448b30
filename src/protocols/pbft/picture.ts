import {
  briefly,
  endOf,
  itemAt,
  nodes,
  type Arrival,
  type Face,
  type Glyph,
  type Glyphs,
  type Meter,
  type MeteredRun,
  type Name,
  type Obstacle,
  type Picture,
} from "../core/index.ts";
import type { Batch, Commit, Message, Prepare, PrePrepare } from "./messages.ts";
import { pbftMessages } from "./phrases.ts";
import { entryAt, primaryOf, withEntry, withReplica } from "./replica.ts";
import type { Entry, NodeState, Pbft, Replica, Settings } from "./vocabulary.ts";

interface PbftPicture extends Picture<Pbft> {
  readonly settings: Settings;
}

/** The requests behind the digests that are known. */
type Requests = ReadonlyMap<string, string>;

export function pbftPicture(settings: Settings, known: readonly PrePrepare[] = []): PbftPicture {
  const requests: Requests = new Map(known.map(({ digest, batch }) => [digest, valueOf(batch)]));
  const isLeader = ({ replica }: NodeState, self: number): boolean =>
    replica.isActive && primaryOf(replica.view, settings.group) === self;
  return {
    settings,
    disk: (disk, _, name) => diskGlyphs(disk, settings, requests, name),
    memory: ({ replica: { current } }) =>
      current.sequence > 0 ? { executed: `up to ${current.sequence}` } : {},
    role: (state, self) =>
      isLeader(state, self) ? "primary" : state.replica.isActive ? "backup" : "changing view",
    isLeader,
    face: (message) => face(message, requests),
    kinds: Object.keys(pbftMessages),
    obstacles: (arrival, name) => obstacles(arrival, settings, name),
    meters,
  };
}

/** The phrasebook entry with a PBFT protocol's picture, in which a vote shows its request if one of these pre-prepares has it. */
export function pictureKnowing(
  known: readonly PrePrepare[],
  phrases: { readonly picture?: Picture<never> } | undefined,
): { readonly picture?: Picture<Pbft> } {
  const settings = (phrases?.picture as Partial<PbftPicture> | undefined)?.settings;
  return settings ? { picture: pbftPicture(settings, known) } : {};
}

const describe = (operations: readonly unknown[]): string => operations.map(briefly).join(" + ") || "no-op";
const valueOf = (batch: Batch): string => describe(batch.map(({ operation }) => operation));

/** A card has room for one sequence number: the next to execute or, if nothing is known of that, the last in the log. */
function sequenceShown({ log, current }: Replica): number {
  const next = current.sequence + 1;
  return itemAt(log, next) !== null || endOf(log) === 0 ? next : endOf(log) - 1;
}

function diskGlyphs(disk: Replica | null, settings: Settings, requests: Requests, name: Name): Glyphs {
  const sequence = disk ? sequenceShown(disk) : 1;
  const entry = disk && entryAt(disk, sequence);
  const accepted = entry?.prePrepare;
  const needed = quorumSizes(settings);
  const tally = (kind: "prepares" | "commits"): Glyph => ({
    tally: (entry?.[kind] ?? []).map(({ replica, digest }) => {
      if (digest === accepted?.digest) return { name: name(replica), value: valueOf(accepted.batch) };
      const value = requests.get(digest);
      return { name: name(replica), ...(value !== undefined && { value }), isVoid: true };
    }),
    ...(needed[kind] !== undefined && { needed: needed[kind] }),
  });
  const ordered = accepted ?? entry?.committed?.prePrepare;
  return {
    ...(disk && disk.view > 0 && { view: { badge: `${disk.view}` } }),
    [`number ${sequence}`]: { token: ordered ? valueOf(ordered.batch) : null },
    prepares: tally("prepares"),
    commits: tally("commits"),
  };
}

/** The fewest matching votes that satisfy the rules in force, which need not be the paper's 2f and 2f + 1. */
function quorumSizes({ rules, group, keys }: Settings) {
  const ordering = { view: 0, sequence: 1, digest: "" };
  const prePrepare = keys.sealed<PrePrepare>({ ...ordering, kind: "pre-prepare", replica: 0, batch: [] });
  const commits = nodes(group.nodes).map((replica) =>
    keys.sealed<Commit>({ ...ordering, kind: "commit", replica }),
  );
  const prepares = nodes(group.nodes)
    .slice(1)
    .map((replica) => keys.sealed<Prepare>({ ...ordering, kind: "prepare", replica }));
  const sizes = nodes(group.nodes + 1);
  return {
    prepares: sizes.find((size) =>
      rules.isPrepared({ prePrepare, prepares: prepares.slice(0, size) }, group),
    ),
    commits: sizes.find((size) =>
      rules.mayExecute({ prePrepare, prepares, commits: commits.slice(0, size) }, group),
    ),
  };
}

/** View 0 and sequence number 1 are left out, since most runs on the stage have no others. */
function orderingGlyphs(message: PrePrepare | Prepare | Commit, requests: Requests): readonly Glyph[] {
  const { view, sequence, digest } = message;
  const token = message.kind === "pre-prepare" ? valueOf(message.batch) : requests.get(digest);
  return [
    ...(view > 0 ? [{ badge: `${view}` }] : []),
    token === undefined
      ? `#${sequence} ${digest.slice(0, 4)}`
      : { token, ...(sequence > 1 && { at: `#${sequence}` }) },
  ];
}

function carriedOver([first, ...others]: readonly PrePrepare[]): readonly Glyph[] {
  if (first === undefined) return [];
  return [
    { token: valueOf(first.batch), at: `#${first.sequence}` },
    ...(others.length > 0 ? [`+${others.length}`] : []),
  ];
}

function face(message: Message, requests: Requests): Face {
  const showing = (...glyphs: readonly Glyph[]): Face => ({ word: message.kind, glyphs });
  switch (message.kind) {
    case "request":
      return showing({ token: briefly(message.operation) });
    case "pre-prepare":
    case "prepare":
    case "commit":
      return showing(...orderingGlyphs(message, requests));
    case "committed":
      return showing(...orderingGlyphs(message.prePrepare, requests));
    case "view-change":
      return showing(
        { badge: `${message.view}` },
        ...carriedOver(message.prepared.map(({ prePrepare }) => prePrepare)),
      );
    case "new-view":
      return showing({ badge: `${message.view}` }, ...carriedOver(message.prePrepares));
    case "reply":
      return showing(`client ${message.client}`);
    case "checkpoint":
      return showing(`up to ${message.sequence}`);
    case "status":
      return showing({ badge: `${message.view}` }, `up to ${message.executed}`);
    case "state":
      return showing(`up to ${message.snapshot.sequence}`);
  }
}

function obstacles(
  { state, message }: Arrival<Pbft>,
  { keys }: Settings,
  name: Name,
): readonly (Obstacle<Pbft> | false)[] {
  if (message.kind !== "pre-prepare" && message.kind !== "prepare" && message.kind !== "commit") return [];
  const { kind, view, sequence, replica: author } = message;
  const { replica } = state;
  const entry = entryAt(replica, sequence);
  const changed = (change: Partial<Entry>) => ({ state: withEntry(state, sequence, change) });
  const votes = kind === "commit" ? "commits" : "prepares";
  const { seal: _, ...unsigned } = message;
  return [
    view !== replica.view && {
      text: `That is for view ${view}, and I am in view ${replica.view}.`,
      label: "view",
      without: { state: withReplica(state, { view, isActive: true }) },
    },
    !replica.isActive && {
      text: `I am still waiting for view ${replica.view} to begin.`,
      label: "view",
      without: { state: withReplica(state, { isActive: true }) },
    },
    kind === "pre-prepare" &&
      entry.prePrepare !== null && {
        text: `I have already accepted “${valueOf(entry.prePrepare.batch)}” as number ${sequence}.`,
        label: `number ${sequence}`,
        without: changed({ prePrepare: null }),
      },
    kind !== "pre-prepare" && {
      text: `I already have a ${kind} from ${name(author)}.`,
      label: votes,
      without: changed({ [votes]: entry[votes].filter((vote) => vote.replica !== author) }),
    },
    !keys.isGenuine(message) && {
      text: `That is not ${name(author)}’s signature.`,
      without: { message: keys.sealed<typeof message>(unsigned) },
    },
  ];
}

/** The replicas that have executed each request at the first sequence number on which they disagree, or else at number 1. */
function meters({ decided, values }: MeteredRun<Pbft>, name: Name): readonly Meter[] {
  const executions = decided.flatMap(({ node, decision }) =>
    decision.kind === "executed"
      ? [
          {
            node,
            sequence: decision.sequence,
            value: describe(decision.executed.map(({ command }) => command)),
          },
        ]
      : [],
  );
  const disputed = executions.find((a) =>
    executions.some((b) => a.sequence === b.sequence && a.value !== b.value),
  );
  const sequence = disputed?.sequence ?? 1;
  return values.map((value) => {
    const tally = executions
      .filter((execution) => execution.sequence === sequence && execution.value === value)
      .map(({ node }) => ({ name: name(node), value }));
    return {
      subject: { token: value, at: `#${sequence}` },
      status: "executed by",
      glyphs: [{ tally, needed: 1 }],
      isFull: tally.length > 0,
    };
  });
}
