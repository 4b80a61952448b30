// Each test reads the claims back out of a sentence, checks them against the table, and derives the key's answer from them.
import { expect, test } from "vitest";
import { adopt } from "../../../src/grader/exam/adopt.ts";
import type { Call } from "../../../src/grader/exam/call.ts";
import { chosen } from "../../../src/grader/exam/chosen.ts";
import { crash } from "../../../src/grader/exam/crash.ts";
import { election, oneElectionAhead } from "../../../src/grader/exam/election.ts";
import { count, five, nameOf, setOf } from "../../../src/grader/exam/kind.ts";
import { reading } from "../../../src/grader/exam/reading.ts";
import { takeover } from "../../../src/grader/exam/takeover.ts";
import { nodes, sameData } from "../../../src/protocols/core/index.ts";
import { randomTables } from "./random-tables.ts";

const numbersIn = (text: string) => (text.match(/\d+/g) ?? []).map(Number);
const nodesIn = (text: string) => numbersIn(text).map((number) => number - 1);
const clausesOf = (text: string) => text.replace(/\.$/, "").split("; ");

function groupsOf(pattern: RegExp, text: string) {
  expect(text).toMatch(pattern);
  return pattern.exec(text)!.slice(1) as [string, string, string, string, string];
}

test("the reason for `chosen` names the first three votes at one ballot, or counts every ballot's votes", () => {
  const tables = randomTables(chosen, 200);
  for (const votes of tables) {
    const [reason, answer] = [chosen.reasons(votes)[0]!, chosen.key(votes)[0]!];
    if (answer === "never") {
      const tally = [...reason.matchAll(/ballot (\d+) has ([12])\b/g)];
      expect(tally.flatMap(([, ballot, times]) => nodes(Number(times)).map(() => Number(ballot)))).toEqual(
        votes.map(({ ballot }) => ballot).sort((a, b) => a - b),
      );
      continue;
    }
    const [names, value, ballot, steps] = groupsOf(
      /^(.*) accept (\w) at ballot (\d+) in steps (.*), and no/,
      reason,
    );
    expect(numbersIn(steps).map((step) => votes[step - 1])).toEqual(
      nodesIn(names).map((acceptor) => ({ acceptor, ballot: Number(ballot), value })),
    );
    expect(new Set(nodesIn(names)).size).toBe(3);
    expect(numbersIn(steps).at(-1)).toBe(Number(answer));
  }
  expect(tables.map(chosen.key)).toContainEqual(["never"]);
});

test("the reasons for `adopt` give a quorum for each possible value, and rule out every other value", () => {
  for (const table of randomTables(adopt, 100)) {
    const readReport = (clause: string) => {
      const [names, report] = groupsOf(/^(S\d, S\d and S\d) report (no vote|\w at \d+)/, clause);
      const [highest] = nodesIn(names)
        .flatMap((node) => table.disks[node]!.accepted ?? [])
        .sort((a, b) => b.ballot.round - a.ballot.round);
      expect(report).toBe(highest ? `${highest.value} at ${highest.ballot.round}` : "no vote");
      return { quorum: nodesIn(names), value: highest?.value ?? "Z" };
    };
    const [first, second] = adopt.reasons(table);
    const [proposed, possible] = adopt.key(table);
    expect(readReport(first!)).toEqual({ quorum: table.heard, value: proposed });

    const clauses = clausesOf(second!);
    const witnessed = clauses
      .filter((clause) => clause.startsWith("S"))
      .map((clause) => readReport(clause).value);
    const ruledOut = clauses.flatMap((clause) => (clause.startsWith("S") ? [] : clause.match(/[A-Z]/g)!));
    expect(witnessed.join(", ")).toBe(possible);
    expect([...witnessed, ...ruledOut].sort().join(", ")).toBe(
      setOf(["Z", ...table.disks.flatMap(({ accepted }) => accepted?.value ?? [])]),
    );
  }
});

test("the reason for `crash` names each message that precedes its write, and the step of that write", () => {
  const fieldOf = { prepare: "own ballot of", promise: "promise of", accepted: "vote at", accept: "" };
  for (const steps of randomTables(crash, 200)) {
    const lines = crash.html(steps).match(/(?<=<li>).*?(?=<\/li>)/g)!;
    const firstWrite = (field: string, ballot: number) =>
      lines.findIndex(
        (line) =>
          Number(new RegExp(`^writes.* ${field.slice(0, -3)} (?:\\w at )?(\\d+)`).exec(line)?.[1]) >= ballot,
      ) + 1 || 13;
    const claims = clausesOf(crash.reasons(steps)[0]!)
      .slice(0, -1)
      .map((clause) => {
        const [sent, text, field, ballot, when] = groupsOf(
          /^[Ss]tep (\d+) (.*), but no (\D+) (\d+) or higher (.*)/,
          clause,
        );
        expect(lines[Number(sent) - 1]).toBe(text);
        return { sent: Number(sent), field, ballot: Number(ballot), written: numbersIn(when)[0] ?? 13 };
      });
    const early = steps.flatMap((step, at) => {
      if (step.action !== "sends") return [];
      const [field, { ballot }] = [fieldOf[step.kind], step];
      const written = firstWrite(field, ballot);
      return written > at + 1 ? { sent: at + 1, field, ballot, written } : [];
    });
    expect(claims).toEqual(early);
    const unsafe = claims.flatMap(({ sent, written }) => nodes(written).slice(sent));
    expect(new Set(unsafe)).toEqual(new Set(numbersIn(crash.key(steps)[0]!)));
  }
});

test("the reason for `takeover` lists each slot's votes, beginning with the one that the leader proposes", () => {
  for (const table of randomTables(takeover, 60).filter(({ logs }) => logs.some((log) => log[5] !== null))) {
    const proposed = takeover.key(table)[0]!.split(", ");
    const clauses = clausesOf(takeover.reasons(table)[0]!.split(": ")[1]!);
    expect(clauses.map((clause) => numbersIn(clause)[0])).toEqual(nodes(6));
    for (const [slot, clause] of clauses.entries()) {
      const listed = [...(clause.match(/(?:[A-Z]|no-op) at \d+/g) ?? [])];
      const votes = table.logs.flatMap((log) => log[slot] ?? []);
      expect(new Set(listed)).toEqual(new Set(votes.map(({ value, ballot }) => `${value} at ${ballot}`)));
      expect(listed[0]?.split(" ")[0] ?? "no-op").toBe(proposed[slot]);
      expect(clause.includes("beats")).toBe(listed.length > 1);
    }
  }
});

test("the reasons for `election` rank the logs, and show why one entry is safe and the next is not", () => {
  const tables = randomTables(election, 80).filter(
    (table) => sameData(oneElectionAhead(table), election.rule(table)) && election.rule(table)[1] !== "0",
  );
  expect(tables.length).toBeGreaterThan(20);
  for (const table of tables) {
    const { logs } = table;
    const [ranking, safety] = election.reasons(table);
    const [winners, safeIndex] = election.key(table);
    const ranks = groupsOf(/rank (.*\)), and/, ranking!)[0]
      .split(" &gt; ")
      .map((group) => group.split("("));
    const rankOf = (node: number) => ranks.findIndex(([names]) => nodesIn(names!).includes(node));
    for (const node of five)
      expect(numbersIn(ranks[rankOf(node)]![1]!)).toEqual([logs[node]!.at(-1) ?? 0, logs[node]!.length]);
    const pairs = ranks.map(([, pair]) => numbersIn(pair!));
    expect(pairs).toEqual(pairs.toSorted((a, b) => b[0]! - a[0]! || b[1]! - a[1]!));
    const hasTwoVoters = (node: number) =>
      count(five, (other) => other !== node && rankOf(other) >= rankOf(node)) >= 2;
    expect(setOf(five.filter(hasTwoVoters).map(nameOf))).toBe(winners);

    const [names, term, index, doubters, doubt] = groupsOf(
      /^(.*) have the entry of term (\d+) at index (\d+), .* whereas (.*) could (.*)/,
      safety!,
    );
    const [holders, next] = [nodesIn(names), Number(index)];
    expect(index).toBe(safeIndex);
    expect(holders).toEqual(five.filter((node) => logs[node]![next - 1] === Number(term)));
    expect(five.filter((node) => !holders.includes(node) && logs[node]!.at(-1)! > Number(term))).toEqual([]);
    expect(holders).toEqual(expect.arrayContaining(nodesIn(winners!)));
    expect(nodesIn(winners!)).toEqual(expect.arrayContaining(nodesIn(doubters)));
    expect(numbersIn(doubt)).toEqual([next + 1]);
    const entries = new Set(nodesIn(doubters).flatMap((node) => logs[node]![next] ?? []));
    expect(entries.size).toBe(doubt.includes("no entry") ? 0 : 2);
  }
});

/** Whether the calls can take effect with the writes in this order, each followed by the reads of its value. */
function fitsOrder(calls: readonly Call[], order: readonly number[]): boolean {
  const positionOf = ({ kind, value }: Call) => 2 * order.indexOf(value) + Number(kind === "read");
  return calls.every((a) => calls.every((b) => a.returnedAt > b.invokedAt || positionOf(a) <= positionOf(b)));
}

test("the reason for `reading` gives an order of the writes for each possible value, and a contradiction for each other", () => {
  for (const table of randomTables(reading, 300)) {
    const clauses = clausesOf(reading.reasons(table)[0]!);
    expect(setOf(clauses.map((clause) => numbersIn(clause)[0]!))).toBe("0, 1, 2, 3, 4");
    const possible = clauses.filter((clause) => !clause.startsWith("not"));
    expect(possible.map((clause) => numbersIn(clause)[0]).join(", ")).toBe(reading.key(table)[0]);

    for (const clause of clauses) {
      const [value, ...order] = numbersIn(clause) as [number, ...number[]];
      const asked = { ...table.asked, value };
      const calls = table.calls.map((call) => (call === table.asked ? asked : call));
      if (possible.includes(clause)) {
        expect(order.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 4]);
        expect(fitsOrder(calls, [0, ...order]), clause).toBe(true);
        continue;
      }
      const named = (name: string) =>
        name === "“?”"
          ? [asked]
          : calls.filter(
              (call) => call !== asked && name.includes(call.kind) && name.endsWith(String(call.value)),
            );
      const facts = [...clause.matchAll(/(“\?”|write \d|a read of \d) ends before (.*?) begins/g)].map(
        ([, a, b]) => {
          const [firsts, seconds] = [named(a!), named(b!)];
          expect(
            firsts.some((first) => seconds.some((second) => first.returnedAt < second.invokedAt)),
            clause,
          ).toBe(true);
          return { from: firsts[0]!.value, to: seconds[0]!.value, isToWrite: b!.startsWith("write") };
        },
      );
      const [first, second] = facts;
      const isContradiction = second
        ? sameData([first!.from, first!.to, second.from, second.to], [value, order[0], order[0], value])
        : first!.from === first!.to
          ? first!.isToWrite
          : first!.to === 0;
      expect(isContradiction, clause).toBe(true);
    }
  }
});
