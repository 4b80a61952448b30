/** What the exercises about a replicated log share: values for its slots, and how the feedback describes them. */
import * as fc from "fast-check";
import {
  emptyArray,
  formatBallot,
  isAbove,
  withItem,
  type Ballot,
  type Random,
  type SparseArray,
} from "../../protocols/core/index.ts";
import { noOp, type ClientCommand, type Proposal, type Value } from "../../protocols/multi-paxos/index.ts";
import { ballotFamilies, valueLabels } from "./labels.ts";

export interface SlotLabels {
  readonly ballots: readonly (readonly Ballot[])[];
  /** Sample commands, some of which differ in only one field. */
  readonly commands: readonly ClientCommand<string>[];
  readonly values: readonly Value<string>[];
}

export const batchOf = <C>(...commands: readonly ClientCommand<C>[]): Value<C> => ({
  kind: "commands",
  commands,
});

export function slotLabels(random: Random): SlotLabels {
  const [a, b, c] = valueLabels(random) as [string, string, string];
  const first = { client: 2, sequence: 1, command: a };
  const second = { client: 1, sequence: 1, command: b };
  const commands = [
    first,
    second,
    { client: 2, sequence: 2, command: a },
    { client: 0, sequence: 0, command: "" },
    { client: 10, sequence: 1, command: a },
    { client: 3, sequence: 4, command: c },
  ];
  const singles = commands.slice(0, 4).map((command) => batchOf(command));
  const lookalikes = [batchOf(second, first), batchOf(first, first), batchOf(commands[4]!)];
  const values = [...singles, noOp, batchOf(first, second), batchOf<string>(), ...lookalikes];
  return { ballots: ballotFamilies, commands, values };
}

/** An accepted proposal, as positions in the {@link SlotLabels}. */
export interface Vote {
  readonly ballot: number;
  readonly value: number;
}

/** The first value and the no-op are more likely, so that slots often hold equal values. */
export const valuePosition = fc.constantFrom(0, 0, 0, 1, 2, 3, 4, 4, 5, 6, 7, 8, 9);

export const voteFields = { ballot: fc.nat(4), value: valuePosition };

export const proposalOf = (labels: SlotLabels, family: number, vote: Vote): Proposal<string> => ({
  ballot: labels.ballots[family]![vote.ballot]!,
  value: labels.values[vote.value]!,
});

/** A ballot above all those of a family. */
export function ballotAbove(labels: SlotLabels, family: number): Ballot {
  const ballots = labels.ballots[family]!;
  return { round: ballots.at(-1)!.round + 1, node: ballots[0]!.node };
}

export const sparseOf = <T>(items: readonly (T | null)[], start = 0): SparseArray<T> =>
  items.reduce<SparseArray<T>>(
    (array, item, nth) => (item === null ? array : withItem(array, start + nth, item)),
    emptyArray,
  );

/**
 * `rival` is a competing proposal that another acceptor holds in the same slot. `chosen` is the one that a majority has accepted:
 * either the rival, or the proposal that it competes with.
 */
export interface Rivalry {
  readonly rival: Proposal<string>;
  readonly chosen: Proposal<string>;
}

/**
 * The situations in which an acceptor breaks agreement by misreporting `vote`, its accepted proposal. In each, another acceptor
 * holds a rival proposal, and the acceptors outside the new leader's quorum complete a majority for the higher of the two. A
 * rival just below `vote` exposes a report that is missing or too low, and a rival just above it exposes a report that is too
 * high.
 */
export function rivalries(vote: Proposal<string> | null, reported: readonly Ballot[]): readonly Rivalry[] {
  const value = batchOf({ client: 7, sequence: 0, command: "rival" });
  const { round, node } = vote?.ballot ?? { round: 0, node: -1 };
  const above = { ballot: { round, node: node + 1 }, value };
  const below = { ballot: node > 0 ? { round, node: node - 1 } : { round: round - 1, node: 1 }, value };
  return [
    ...(vote !== null && below.ballot.round >= 0 ? [{ rival: below, chosen: vote }] : []),
    ...(reported.some((ballot) => isAbove(ballot, above.ballot)) ? [{ rival: above, chosen: above }] : []),
  ];
}

const commandText = ({ client, sequence, command }: ClientCommand): string =>
  `${JSON.stringify(command)} (client ${client}, sequence ${sequence})`;

export function valueText(value: Value | undefined): string {
  if (value === undefined) return "nothing";
  if (value.kind !== "commands") return "a no-op";
  const texts = value.commands.map(commandText);
  return texts.length > 1 ? `the batch [${texts.join(", ")}]` : (texts[0] ?? "an empty batch");
}

export const acceptedText = (proposal: Proposal | null | undefined): string =>
  proposal ? `${valueText(proposal.value)} at ballot ${formatBallot(proposal.ballot)}` : "nothing";
