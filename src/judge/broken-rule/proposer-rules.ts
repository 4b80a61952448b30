/** Where a proposer's messages break the unique-ballot rule or the value-selection rule. */
import { formatList } from "../../text/index.ts";
import { kindOf } from "../../figures/index.ts";
import { distinct, rashProposal, type Deed, type History } from "../../figures/sheet/index.ts";
import { fieldOf, label } from "./data.ts";
import type { BrokenRuleInTrace, ReadRun } from "./reading.ts";

export const rulesBrokenByProposers = (run: ReadRun): readonly BrokenRuleInTrace[] =>
  [...run.heads.keys()].flatMap((column) => {
    const proposals = run.deeds.filter((deed) => deed.kind === "propose" && deed.column === column);
    const [first] = proposals;
    const second = proposals.find(({ value }) => value !== first!.value);
    return [
      ...(first && isRash(run, first) ? [wrongSelection(run, first)] : []),
      ...(first && isInvented(run, first) ? [inventedValue(run, first)] : []),
      ...(second ? [secondValue(run, first!, second)] : []),
    ];
  });

/** Whether a proposal is the first with a value that a client is told in the end, although no client has asked for it. */
function isInvented({ events, decisions, deeds }: ReadRun, proposal: Deed): boolean {
  const asked = events.flatMap((event) =>
    event.kind === "request" ? label(fieldOf(event.request, "value")) : [],
  );
  const hasClients = events.some((event) => event.kind === "send" && kindOf(event.message) === "call");
  return (
    hasClients &&
    !asked.includes(proposal.value!) &&
    decisions.some(({ value }) => value === proposal.value) &&
    proposal === deeds.find(({ value, last }) => (value ?? last?.value) === proposal.value)
  );
}

const inventedValue = (run: ReadRun, deed: Deed): BrokenRuleInTrace => ({
  rule: "value-selection rule",
  deed,
  tell: () =>
    `proposes ${run.proposal(deed)}, a value that no client has asked for and no promise has reported`,
});

/** Blames the second prepare for the ballot if the second value has come from it. */
function secondValue(run: ReadRun, first: Deed, second: Deed): BrokenRuleInTrace {
  const asks = run.deeds.filter(
    ({ kind, column, at }) => kind === "ask" && column === first.column && at < second.at,
  );
  const [earlier] = asks;
  const again = asks.find(
    (ask) =>
      ask.node !== earlier!.node ||
      (ask.node === second.node && (ask.at > first.at || run.restartBetween(earlier!, ask) !== undefined)),
  );
  const by = ({ node }: Deed, other: Deed): string => (node === other.node ? "it" : run.names[node]!);
  if (again !== undefined)
    return {
      rule: "unique-ballot rule",
      deed: again,
      earlier,
      tell: (step) =>
        `starts ballot ${run.ballot(again)}, which ${by(earlier!, again)} started in step ${step}. ` +
        `That ballot ends up with two values, ${first.value} and ${second.value}`,
    };
  return {
    rule: "unique-ballot rule",
    deed: second,
    earlier: first,
    tell: (step) =>
      `proposes ${run.proposal(second)}, although ${by(first, second)} proposed ${first.value} at that ballot in step ${step}`,
  };
}

/** If the proposer's own acceptor answers without a message, the proposal must be rash whatever that answer was. */
function isRash(run: ReadRun, { node, column, at }: Deed): boolean {
  if (!run.isUnseen(node, "ask", column)) return rashProposal(run, column) !== undefined;
  const own = run.deeds.filter(
    (deed) => deed.node === node && deed.at < at && deed.column < column && deed.value !== undefined,
  );
  const lastVote = own.findLast(({ kind }) => kind === "vote") ?? null;
  const proposals = own.filter((deed) => deed.kind === "propose" && deed.column > (lastVote?.column ?? -1));
  return [lastVote, ...proposals].every((vote) => {
    const head = run.heads[column]!;
    const reports = head.reports.with(run.rowOf(node), vote && { column: vote.column, value: vote.value! });
    const heads: History["heads"] = run.heads.with(column, { ...head, reports });
    return rashProposal({ heads, closes: "left" }, column) !== undefined;
  });
}

function wrongSelection(run: ReadRun, deed: Deed): BrokenRuleInTrace {
  const { node, column, at } = deed;
  const promises = run.received.filter(
    (one) => one.kind === "promise" && one.to === node && one.column === column && one.at < at,
  );
  const isUnseen = run.isUnseen(node, "ask", column);
  const senders = distinct([...promises.map((one) => one.node), ...(isUnseen ? [node] : [])]);
  const rule = "value-selection rule";
  if (!run.isQuorum(senders)) {
    const who = senders.length === 0 ? "nobody" : `only ${formatList(senders.map((one) => run.names[one]!))}`;
    return {
      rule,
      deed,
      lacksQuorum: true,
      tell: () =>
        `proposes at ballot ${run.ballot(deed)} with promises for that ballot from ${who}, which is not a quorum`,
    };
  }
  const [highest] = promises
    .filter(({ last }) => last !== null)
    .sort((a, b) => b.last!.column - a.last!.column);
  const isIgnored = highest !== undefined && highest.last!.value !== deed.value;
  return {
    rule,
    deed,
    earlier: isIgnored ? highest : run.deeds.find((one) => one.kind === "ask" && one.column === column),
    tell: (step) =>
      `proposes ${run.proposal(deed)}, although ` +
      (isIgnored
        ? `the highest reported vote is for ${run.proposal(highest.last!)}, as it heard from ${run.names[highest.node]} in step ${step}`
        : `the promises leave that value unsafe, whatever its own acceptor answered in step ${step}`),
  };
}
