/** Compares the sheet's verdicts on random runs with references that share no code with it. */
import { expect, test } from "vitest";
import { contention } from "../../../src/course/scenarios/fast-paxos/contention.ts";
import {
  acceptorThatWrites,
  acceptorWith,
  silentAcceptor,
  takesFirstReport,
} from "../../../src/course/scenarios/paxos/roles.ts";
import { formatBallot, milliseconds, nodes, type Ballot } from "../../../src/protocols/core/index.ts";
import { acceptorRole } from "../../../src/protocols/single-decree/index.ts";
import { brokenRulesIn, randomRun, sheetOf, values } from "./runs.ts";

type PaxosRun = ReturnType<typeof randomRun>;

const seeds = (count: number) => nodes(count).map((index) => index + 1);
const sizeFor = (seed: number) => (seed % 3 === 0 ? 5 : 3);
const expand = (some: readonly (string | null)[]) =>
  values.filter((value) => some.includes(value) || some.includes(null));

const sentIn = ({ trace }: PaxosRun) => trace.events.flatMap((event) => (event.kind === "send" ? event : []));
const votersFor = (run: PaxosRun, label: string, value: string) =>
  new Set(
    sentIn(run).flatMap(({ node, message }) =>
      message.kind === "accepted" && formatBallot(message.ballot) === label && message.value === value
        ? node
        : [],
    ),
  );

function ballotOf(label: string): Ballot {
  const [round, node] = label.split(":").map(Number);
  return { round: round!, node: node! };
}

test("an observer's column can still win exactly if the real acceptors would give its proposal a majority", () => {
  const kinds = new Set<string>();
  for (const seed of seeds(1_000)) {
    const count = sizeFor(seed);
    const run = randomRun(seed, count);
    const sheet = sheetOf(run.trace);
    expect(brokenRulesIn(sheet), `seed ${seed}`).toEqual([]);
    for (const { label, verdict } of sheet.columns) {
      const wouldAccept = (node: number, value: string) =>
        acceptorRole<string>()
          .onAccept(run.states[node]!.acceptor, 0, { kind: "accept", ballot: ballotOf(label), value }, [
            count,
          ])
          .effects.some((effect) => effect.kind === "send" && effect.message.kind === "accepted");
      const isChosen = values.some((value) => votersFor(run, label, value).size > count / 2);
      const canWin = values.some(
        (value) =>
          nodes(count).filter((node) => votersFor(run, label, value).has(node) || wouldAccept(node, value))
            .length >
          count / 2,
      );
      expect(verdict.kind, `seed ${seed}, ballot ${label}`).toBe(
        isChosen ? "chosen" : canWin ? "open" : "dead",
      );
      kinds.add(verdict.kind);
    }
  }
  expect(kinds.size).toBe(3);
});

/** A table of votes: for each ballot, its value and its voters. */
type World = readonly { readonly value: string; readonly voters: readonly number[] }[];

const subsets = (count: number) =>
  nodes(2 ** count).map((bits) => nodes(count).filter((node) => (bits >> node) & 1));
const lastVoteIn = (world: World, node: number) => world.findLastIndex(({ voters }) => voters.includes(node));
const knownWorlds = new Map<string, readonly World[]>();

/** Every table with this many ballots that Paxos can produce. */
function worlds(count: number, ballots: number): readonly World[] {
  if (ballots === 0) return [[]];
  const key = `${count} ${ballots}`;
  const quorums = subsets(count).filter(({ length }) => length > count / 2);
  const all =
    knownWorlds.get(key) ??
    worlds(count, ballots - 1).flatMap((world) => {
      const highest = quorums.map((quorum) => Math.max(...quorum.map((node) => lastVoteIn(world, node))));
      const safe = values.filter((value) => highest.some((at) => at === -1 || world[at]!.value === value));
      const next = safe.flatMap((value) =>
        subsets(count)
          .slice(1)
          .map((voters) => ({ value, voters })),
      );
      return [{ value: "", voters: [] }, ...next].map((column) => [...world, column]);
    });
  knownWorlds.set(key, all);
  return all;
}

test("a proposer's sheet rules a value out exactly if no table of votes that fits its promises has chosen it", () => {
  const kinds = new Set<string>();
  const answers = new Map<string, readonly (readonly string[])[]>();
  for (const seed of seeds(1_000)) {
    const count = sizeFor(seed);
    const { trace } = randomRun(seed, count);
    const labels = sheetOf(trace).columns.map(({ label }) => label);
    for (const [own, label] of [...labels.entries()].slice(1, count === 3 ? 5 : 4)) {
      const seen = trace.events.flatMap((event) =>
        (event.kind === "send" || event.kind === "deliver") &&
        event.node === ballotOf(label).node &&
        "ballot" in event.message &&
        formatBallot(event.message.ballot) === label
          ? event
          : [],
      );
      const proposal = seen.findIndex(({ kind, message }) => kind === "send" && message.kind === "accept");
      const promises = seen
        .slice(0, proposal === -1 ? undefined : proposal)
        .flatMap((event) =>
          event.kind === "deliver" && event.message.kind === "promise"
            ? { from: event.from, vote: event.message.accepted }
            : [],
        );
      const reports = nodes(count).flatMap((node) => {
        const vote = promises.find(({ from }) => from === node)?.vote;
        return vote === undefined
          ? []
          : { node, at: vote === null ? -1 : labels.indexOf(formatBallot(vote.ballot)), value: vote?.value };
      });
      const key = JSON.stringify([count, own, reports]);
      if (!answers.has(key)) {
        const fitting = worlds(count, own).filter((world) =>
          reports.every(
            ({ node, at, value }) => lastVoteIn(world, node) === at && world[at]?.value === value,
          ),
        );
        answers.set(
          key,
          nodes(own).map((column) =>
            values.filter((value) =>
              fitting.some(
                (world) => world[column]!.value === value && world[column]!.voters.length > count / 2,
              ),
            ),
          ),
        );
      }
      const verdicts = sheetOf(trace, own)
        .columns.slice(0, -1)
        .map(({ verdict }) => verdict);
      expect(
        verdicts.map((verdict) => expand(verdict.values)),
        `seed ${seed}, ballot ${label}`,
      ).toEqual(answers.get(key));
      for (const { kind, because } of verdicts) kinds.add(because === undefined ? kind : "dead by induction");
    }
  }
  expect([...kinds].toSorted()).toEqual(["chosen", "dead", "dead by induction", "maybe"]);
});

test("after a collision, the coordinator rules a value out exactly if no votes of the silent acceptors would choose it", () => {
  let recoveries = 0;
  for (const seed of seeds(200)) {
    const { trace, summary } = contention.run({
      seed,
      jitter: milliseconds(6),
      untilTime: milliseconds(600),
    });
    const sheet = sheetOf(trace);
    expect(brokenRulesIn(sheet), `seed ${seed}`).toEqual([]);
    expect(sheet.columns[0]!.verdict.kind === "chosen", `seed ${seed}`).toBe(
      Object.values(summary.votes).some((votes) => votes >= 4),
    );
    if (sheet.columns[1]?.label !== "round 2") continue;
    const { boxes, verdict } = sheetOf(trace, 1).columns[0]!;
    const possible = values.filter(
      (value) => boxes.filter(({ state, votes }) => state === "unknown" || votes[0] === value).length >= 4,
    );
    expect(expand(verdict.values), `seed ${seed}`).toEqual(possible);
    recoveries++;
  }
  expect(recoveries).toBeGreaterThan(50);
});

test.each([
  ["an acceptor reports no vote", { acceptor: silentAcceptor }, "hidden"],
  ["an acceptor accepts everything", { acceptor: acceptorWith({ mayAccept: () => true }) }, "late"],
  ["a proposer takes the first report", { proposer: takesFirstReport }, "rash"],
  ["an acceptor never writes to its disk", { acceptor: acceptorThatWrites(() => false) }, /hidden|late/],
])("if %s, every run that chooses two values has that mark", (_, roles, mark) => {
  const unsafe = seeds(800)
    .map((seed) => ({ seed, run: randomRun(seed, 3, roles, 260) }))
    .filter(({ run }) => {
      const labels = [
        ...new Set(
          sentIn(run).flatMap(({ message }) =>
            message.kind === "accepted" ? formatBallot(message.ballot) : [],
          ),
        ),
      ];
      return values.every((value) => labels.some((label) => votersFor(run, label, value).size >= 2));
    });
  expect(unsafe).not.toEqual([]);
  for (const { seed, run } of unsafe)
    expect(brokenRulesIn(sheetOf(run.trace)).join(), `seed ${seed}`).toMatch(mark);
});
