/** Enumerates the runs of Paxos that are consistent with the acceptors' disks, one ballot at a time. */

interface Vote {
  readonly ballot: number;
  readonly value: string;
}

export interface Disk {
  readonly promised: number;
  readonly vote: Vote | null;
}

/** A ballot in which somebody votes. `quorum` is the set of acceptors that its proposer heard from. */
interface Round extends Vote {
  readonly quorum: readonly number[];
  readonly voters: readonly number[];
}

interface History {
  readonly lastVotes: readonly (Vote | null)[];
  readonly chosen: readonly string[];
}

const subsetsOf = (items: readonly number[]): number[][] =>
  items.reduce<number[][]>((sets, item) => sets.flatMap((set) => [set, [...set, item]]), [[]]);

/**
 * The possible answers to "what is chosen?", sorted: a value or "nothing". The result is empty if no run leaves these disks.
 *
 * @param when - "later" also lets the old ballots collect more votes, and one new ballot run.
 * @param isAllowed - Restricts the runs to those whose ballots all satisfy it.
 */
export function possiblyChosen(
  disks: readonly Disk[],
  when: "now" | "later",
  isAllowed: (round: Round) => boolean = () => true,
): readonly string[] {
  const lastBallot = Math.max(...disks.map(({ promised }) => promised)) + 1;
  let histories: readonly History[] = [{ lastVotes: disks.map(() => null), chosen: [] }];
  for (let ballot = 1; ballot <= lastBallot; ballot++) {
    const rounds = [...roundsAt(ballot, disks, when)].filter(isAllowed);
    const extended = histories.flatMap((history) =>
      rounds.filter((round) => obeysValueSelection(history, round)).map((round) => extend(history, round)),
    );
    const skipped = disks.some(({ vote }) => vote?.ballot === ballot) ? [] : histories;
    histories = [...new Map([...skipped, ...extended].map((one) => [JSON.stringify(one), one])).values()];
  }
  return [...new Set(histories.map(({ chosen }) => chosen.join(" and ") || "nothing"))].toSorted();
}

function* roundsAt(ballot: number, disks: readonly Disk[], when: "now" | "later"): Generator<Round> {
  const where = (test: (disk: Disk) => boolean) => [...disks.keys()].filter((one) => test(disks[one]!));
  const visible = where(({ vote }) => vote?.ballot === ballot);
  const overwritten = where(({ vote }) => vote !== null && vote.ballot > ballot);
  const undecided = where(
    ({ promised, vote }) => when === "later" && promised <= ballot && vote?.ballot !== ballot,
  );
  const values = ["drains", "pumps"].filter((value) =>
    visible.every((one) => disks[one]!.vote!.value === value),
  );
  for (const hidden of subsetsOf(overwritten)) {
    const past = [...visible, ...hidden];
    // A ballot that has no vote yet may still be collecting promises.
    const promisers = where(({ promised }) => past.length === 0 || promised >= ballot);
    const quorums = subsetsOf(promisers).filter(({ length }) => 2 * length > disks.length);
    const voterSets = subsetsOf(undecided).map((future) => [...past, ...future]);
    for (const voters of voterSets.filter(({ length }) => length > 0))
      yield* quorums.flatMap((quorum) => values.map((value) => ({ ballot, value, quorum, voters })));
  }
}

function obeysValueSelection({ lastVotes }: History, { quorum, value }: Round): boolean {
  const [highest] = quorum.flatMap((one) => lastVotes[one] ?? []).toSorted((a, b) => b.ballot - a.ballot);
  return highest === undefined || highest.value === value;
}

const extend = ({ lastVotes, chosen }: History, { ballot, value, voters }: Round): History => ({
  lastVotes: lastVotes.map((vote, one) => (voters.includes(one) ? { ballot, value } : vote)),
  chosen: 2 * voters.length > lastVotes.length ? [...new Set([...chosen, value])] : chosen,
});
