/**
 * Extends a wrong answer, where possible, to a run of the nodes A, B and C that violates agreement. A is the node that gave the
 * answer.
 */
import {
  formatBallot,
  isAbove,
  itemAt,
  itemsFrom,
  sameData,
  type Ballot,
} from "../../../protocols/core/index.ts";
import type { Disk, Memory } from "../../../protocols/joined-log/index.ts";
import type { Value } from "../../../protocols/multi-paxos/index.ts";
import { acceptedText, rivalries, valueText } from "../../core/slots.ts";
import type { Trial } from "../../core/trial.ts";

export const ballotOrNone = (ballot: Ballot | null): string =>
  ballot === null ? "null" : `ballot ${formatBallot(ballot)}`;

function violate(trial: Trial, sentence: string, expected: string, steps: readonly string[]): void {
  for (const step of steps) trial.note(() => step);
  trial.invariant("agreement", false, () => ({ sentence, expected }));
}

/** Reports a violation of agreement if one follows from an acceptor acting on `got`, after it has told other nodes `wanted`. */
export function checkMemory(trial: Trial, got: Memory<string>, wanted: Memory<string>): void {
  const late = { round: got.promised?.round ?? 0, node: (got.promised?.node ?? -1) + 1 };
  if (wanted.promised !== null && isAbove(wanted.promised, late)) {
    const [low, high] = [ballotOrNone(late), ballotOrNone(wanted.promised)];
    violate(
      trial,
      `Node A forgets that it has promised ${high}, so two values are chosen in one slot.`,
      `the promise is ${high}`,
      [
        `A and B have promised ${high}, but A now takes its promise to be ${ballotOrNone(got.promised)}.`,
        `A late accept for "x" at ${low} reaches A and C. Both accept, so "x" is chosen.`,
        `The leader of ${high} has not heard of "x", and proposes "y" in that slot. A and B accept, so "y" is chosen too.`,
      ],
    );
  }
  for (const { index: slot } of [...itemsFrom(wanted.log), ...itemsFrom(got.log)]) {
    const [vote, reported] = [itemAt(wanted.log, slot), itemAt(got.log, slot)];
    if (sameData(vote, reported)) continue;
    for (const { rival, chosen } of rivalries(vote, reported ? [reported.ballot] : [])) {
      const { value } = reported !== null && isAbove(reported.ballot, rival.ballot) ? reported : rival;
      if (sameData(value, chosen.value)) continue;
      violate(
        trial,
        `In slot ${slot}, node A has accepted ${acceptedText(vote)}, but goes on to report ${acceptedText(reported)}, so two values are chosen there.`,
        `slot ${slot} holds ${acceptedText(vote)}`,
        [
          `In slot ${slot}, B has accepted ${acceptedText(rival)}.`,
          `${chosen === rival ? "B" : "A"} and C have accepted ${acceptedText(chosen)}, so that is chosen.`,
          `B is elected by A and B, and adopts the highest report: ${valueText(value)}. A and B accept, so that is chosen too.`,
        ],
      );
    }
  }
}

/**
 * Reports a violation of agreement if a restarted proposer can reuse a ballot. It raises its round by one at each timeout, so if
 * it restarts from a lower round than before, it eventually reaches a ballot that it has already used.
 */
export function checkReuse(trial: Trial, got: Ballot | null, { promised, highest }: Disk<string>): void {
  if (highest === null || (got?.round ?? 0) >= highest.round) return;
  if (promised !== null && isAbove(promised, highest)) return;
  const used = ballotOrNone(highest);
  violate(
    trial,
    `Node A uses ${used} again after a restart, so two values are chosen in one slot.`,
    `\`highest\` is at least ${used}`,
    [
      `Before the crash, A proposed "x" at ${used}, and only B accepted it.`,
      `A campaigns with ${used} again, and proposes "y" in that slot. A and C accept, so "y" is chosen.`,
      `B is elected by B and C, which report "x" and "y" at the same ballot. It adopts "x", which is chosen too.`,
    ],
  );
}

export function checkReplay(trial: Trial, replay: readonly Value<string>[], { chosen }: Disk<string>): void {
  const slot = replay.findIndex((value, nth) => !sameData(value, itemAt(chosen, nth)));
  if (slot === -1) return;
  const known = itemAt(chosen, slot);
  const other = known === null ? "another value" : valueText(known);
  violate(
    trial,
    `After a restart, node A executes ${valueText(replay[slot])} as slot ${slot}, where the other replicas execute ${other}.`,
    "`replay` holds only the values that are known to be chosen in slots 0, 1, 2, …",
    [`B and C have chosen ${other} in slot ${slot}${known === null ? ", which A has not learned" : ""}.`],
  );
}
