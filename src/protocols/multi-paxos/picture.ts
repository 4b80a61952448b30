import {
  emptyArray,
  endOf,
  formatBallot,
  itemAt,
  withItem,
  type Face,
  type Glyph,
  type Glyphs,
  type LogBox,
  type Meter,
  type MeteredRun,
  type Name,
  type Picture,
  type QuorumSystem,
  type SparseArray,
} from "../core/index.ts";
import { tallyOf, tokenText } from "../properties/index.ts";
import type { Message } from "./messages.ts";
import { obstacles } from "./obstacles.ts";
import { multiPaxosMessages } from "./phrases.ts";
import type { Proposal, Slot, SlotProposal, Value } from "./values.ts";
import type { MultiPaxos, NodeState } from "./vocabulary.ts";

type Format<C> = (value: Value<C>) => string;

/**
 * How the stage draws Multi-Paxos.
 *
 * @param quorumsIn the quorums that govern the next slot that a node will apply.
 */
export function multiPaxosPicture<S, C, R>(
  quorumsIn: (state: NodeState<S, C, R>) => QuorumSystem,
  format: Format<C> = formatValue,
): Picture<MultiPaxos<S, C, R>> {
  return {
    disk(disk) {
      const { promised = null, log = emptyArray, logStart = 0, chosenBelow = 0 } = disk ?? {};
      const end = Math.max(endOf(log), logStart + minSlots);
      return {
        promised: { badge: promised && formatBallot(promised) },
        ...(disk !== null && disk.snapshot.next > 0 && { snapshot: slotsBelow(disk.snapshot.next) }),
        log: logGlyph(log, { start: logStart, end, chosenBelow }, format),
      };
    },
    memory: (state, _, name) => ({
      ...(state.replica.next > 0 && { applied: slotsBelow(state.replica.next) }),
      ...awaitedReplies(state, quorumsIn(state), name, format),
    }),
    role({ role }) {
      if (role.kind === "following")
        return role.leader === null ? "follower" : `follows ${formatBallot(role.leader)}`;
      return `${role.kind === "leading" ? "leads" : "prepares"} ${formatBallot(role.ballot)}`;
    },
    isLeader: ({ role }) => role.kind === "leading",
    face: (message): Face => ({
      word: message.kind,
      glyphs: [
        ...("ballot" in message ? [{ badge: formatBallot(message.ballot) }] : []),
        ...contents(message, format),
      ],
      ...(message.kind === "nack" && { isRefusal: true }),
    }),
    kinds: Object.keys(multiPaxosMessages),
    obstacles,
    meters: (run, name) => slotMeters(run, name, format),
  };
}

/** Short logs are padded so that they line up, and long ones are cut to fit on a card. */
const [minSlots, maxSlots] = [2, 3];

export const formatValue = (value: Value): string =>
  value.kind === "commands" ? value.commands.map(({ command }) => tokenText(command)).join(", ") : value.kind;

const slotsBelow = (end: Slot): string => (end === 1 ? "slot 0" : `slots 0–${end - 1}`);

function logGlyph<C>(
  log: SparseArray<Proposal<C>>,
  { start, end, chosenBelow }: Readonly<Record<"start" | "end" | "chosenBelow", Slot>>,
  format: Format<C>,
): Glyph {
  const firstIndex = Math.max(start, end - maxSlots);
  const boxAt = (slot: Slot): LogBox | null => {
    const entry = itemAt(log, slot);
    if (entry === null) return null;
    return {
      term: formatBallot(entry.ballot),
      value: format(entry.value),
      ...(slot < chosenBelow && { status: "committed" }),
    };
  };
  return {
    log: Array.from({ length: end - firstIndex }, (_, offset) => boxAt(firstIndex + offset)),
    firstIndex,
    isZeroBased: true,
  };
}

/** A candidate's promises, or a leader's votes in the first slot that is still open. */
function awaitedReplies<S, C, R>(
  { role, replica }: NodeState<S, C, R>,
  { sizes }: QuorumSystem,
  name: Name,
  format: Format<C>,
): Glyphs {
  if (role.kind === "campaigning") return { promises: tallyOf(role.promises, name, sizes?.phase1) };
  const open = role.kind === "leading" && role.inFlight[0];
  return open
    ? { [`votes #${replica.next}`]: tallyOf(open.acceptors, name, sizes?.phase2, format(open.value)) }
    : {};
}

/** What a message carries besides its ballot. */
function contents<S, C, R>(message: Message<S, C, R>, format: Format<C>): readonly Glyph[] {
  switch (message.kind) {
    case "promise":
      return carriedEntries(message.accepted, message.chosenBelow, format);
    case "catch-up":
      return carriedEntries(message.chosen, message.chosenBelow, format);
    case "accept":
      return [{ token: format(message.value), at: `#${message.slot}` }];
    case "accepted":
    case "read-slot":
      return [`slot ${message.slot}`];
    case "nack":
      return [`< ${formatBallot(message.promised)}`];
    case "chosen":
      return [slotsBelow(message.chosenBelow)];
    case "missing":
      return [`from slot ${message.from}`];
    case "snapshot":
      return [slotsBelow(message.replica.next)];
    case "forward":
      return [{ token: format({ kind: "commands", commands: message.commands }) }];
    default:
      return [];
  }
}

function carriedEntries<C>(
  entries: readonly SlotProposal<C>[],
  chosenBelow: Slot,
  format: Format<C>,
): readonly Glyph[] {
  if (entries.length === 0) return [];
  const log = entries.reduce<SparseArray<Proposal<C>>>(
    (all, entry) => withItem(all, entry.slot, entry),
    emptyArray,
  );
  return [logGlyph(log, { start: entries[0]!.slot, end: endOf(log), chosenBelow }, format)];
}

/** The replicas that have applied each value in the first slot on which they disagree, or else in the latest applied slot. */
function slotMeters<S, C, R>(
  { decided, values }: MeteredRun<MultiPaxos<S, C, R>>,
  name: Name,
  format: Format<C>,
): readonly Meter[] {
  const applied = decided.flatMap(({ node, decision }) =>
    decision.kind === "applied" ? [{ node, slot: decision.slot, value: format(decision.value) }] : [],
  );
  const slots = [...Map.groupBy(applied, ({ slot }) => slot).values()];
  const shown = slots.find((all) => all.some(({ value }) => value !== all[0]!.value)) ?? slots.at(-1) ?? [];
  return [...new Set([...values, ...shown.map(({ value }) => value)])].map((value) => {
    const replicas = new Set(shown.filter((one) => one.value === value).map(({ node }) => node));
    return {
      subject: { token: value, at: `slot ${shown[0]?.slot ?? 0}` },
      status: "applied by",
      glyphs: [tallyOf([...replicas], name, 1, value)],
      isFull: replicas.size > 0,
    };
  });
}
