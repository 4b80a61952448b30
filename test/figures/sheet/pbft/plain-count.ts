/** Counts a run of four replicas in one pass, with none of the sheet's code. */
import type { LoggedEvent, PbftAct, PbftReport, PbftVote } from "../../../../src/protocols/core/index.ts";

const keyOf = ({ view, value }: PbftVote): string => `${value} in view ${view}`;

/** What one correct replica has seen and done so far. */
class Tally {
  view = 0;
  certified = -1;
  readonly votes = new Map<number, string>();
  readonly enclosed = new Map<string, readonly PbftReport[]>();
  readonly #senders = new Map<string, Set<number>>();

  senders(phase: string, vote: PbftVote): Set<number> {
    const key = `${phase} ${keyOf(vote)}`;
    return this.#senders.get(key) ?? this.#senders.set(key, new Set()).get(key)!;
  }
}

export function plainCount(events: readonly LoggedEvent[], liar: number) {
  const tallies = [0, 1, 2, 3].map(() => new Tally());
  const [marks, culprits, executed, certified] = [
    new Set<string>(),
    new Set<number>(),
    new Set<string>(),
    new Map<number, Set<string>>(),
  ];
  for (const event of events) {
    const { node } = event;
    const own = tallies[node]!;
    const blameIf = (isBroken: boolean): unknown => isBroken && culprits.add(node);
    if (event.kind === "decide") {
      const vote = event.decision as PbftVote;
      marks.add(`${node} executes ${keyOf(vote)}`);
      executed.add(vote.value);
      blameIf(own.senders("commit", vote).size < 3);
    }
    if (event.kind !== "send" && event.kind !== "deliver") continue;
    const message = event.message as PbftAct;
    if (message.kind === "viewChange") {
      if (event.kind === "deliver") continue;
      own.view = message.view;
      blameIf((message.certificate?.view ?? -1) < own.certified);
      continue;
    }
    const phase = message.kind === "commit" ? "commit" : "prepare";
    own.senders(phase, message).add(event.kind === "send" ? node : event.from);
    if (message.kind === "prePrepare") own.enclosed.set(keyOf(message), message.reports);
    if (event.kind === "deliver") {
      if (event.from === liar) marks.add(`${liar} ${phase}s ${keyOf(message)} to ${node}`);
      continue;
    }
    const mark = `${node} ${phase}s ${keyOf(message)}`;
    if (marks.has(mark)) continue;
    marks.add(mark);
    const { view, value } = message;
    blameIf(view < own.view);
    if (phase === "commit") {
      blameIf(own.senders("prepare", message).size < 3);
      own.certified = Math.max(own.certified, view);
      certified.set(view, new Set(certified.get(view)).add(value));
      continue;
    }
    const reports = own.enclosed.get(keyOf(message))!;
    const certificates = reports.flatMap(({ certificate }) => certificate ?? []);
    const highest = Math.max(...certificates.map((one) => one.view));
    blameIf(own.votes.has(view));
    blameIf(view > 0 && reports.length < 3);
    blameIf(
      certificates.length > 0 && !certificates.some((one) => one.view === highest && one.value === value),
    );
    own.votes.set(view, value);
  }
  return { marks, culprits, isViolating: [executed, ...certified.values()].some(({ size }) => size > 1) };
}
