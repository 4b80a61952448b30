/** What the acceptor writes, and what it remembers after a restart (*Paxos Made Simple*, section 2.5). */
import * as fc from "fast-check";
import { nodes } from "../../../protocols/core/index.ts";
import { generated } from "../../core/generated.ts";
import { ballotText } from "../../core/labels.ts";
import type { Trial } from "../../core/trial.ts";
import {
  historyWith,
  hugeHistories,
  labels,
  passesWithoutCrashes,
  play,
  silent,
  type History,
  type Labels,
} from "../acceptor/histories.ts";
import type { Report, Request, Sent } from "../acceptor/monitor.ts";
import type { AcceptorCalls } from "../acceptor/port.ts";

const requestText = ({ kind, proposal }: Request): string => `the ${kind} for ${ballotText(proposal.ballot)}`;
const isGranted = (sent: readonly Sent[]): boolean => sent.some(({ message }) => message.kind !== "nack");

/** Plays a history and counts the writes of each step. Returns whether the acceptor kept the protocol. */
function countWrites(
  module: AcceptorCalls,
  history: History,
  trial: Trial,
  families: Labels,
  report: Report,
): boolean {
  const granted = new Set<string>();
  return play(module, history, trial, families, report, (request, { sent, writes, isDiskChanged }) => {
    const text = requestText(request);
    const writesAtMost = (rule: string, max: number, situation: string): boolean =>
      trial.check(rule, writes <= max, () => ({
        sentence: `The acceptor ${situation}, and writes to its disk ${writes === 1 ? "once" : `${writes} times`}.`,
        expected: max === 0 ? "no persist effect" : "at most one persist effect",
      }));
    // An acceptor that forgets to tell the learners has not refused, and is right to write.
    if (request.kind === "accept" && sent.length === 0 && isDiskChanged) return;
    if (!isGranted(sent)) return void writesAtMost("refusal", 0, `refuses ${text}`);
    if (granted.has(text)) writesAtMost("repeat", 0, `grants ${text} for the second time`);
    else if (writes > 0 && !isDiskChanged && granted.size > 0)
      writesAtMost("repeat", 0, `grants ${text}, which adds nothing to what its disk holds`);
    else writesAtMost("once", 1, `grants ${text}`);
    granted.add(text);
  });
}

/** The protocol itself, and the number of writes: first without crashes, and then with restarts between the steps. */
export const writes = generated<AcceptorCalls, History, Labels>({
  labels,
  inputs: historyWith(fc.constantFrom(null, null, null, Infinity)),
  count: 400,
  large: hugeHistories(null),
  faults: { initial: "protocol", onPrepare: "protocol", onAccept: "protocol" },
  play(module, history, trial, families) {
    const steps = history.steps.map(({ kind, ballot }) => ({ kind, ballot }));
    const report: Report = {
      check: (_, holds, explain) => trial.check("protocol", holds, explain),
      covers() {},
    };
    if (!trial.probe(() => countWrites(module, { ...history, steps }, trial, families, report))) return;
    // An acceptor that forgets a request in a crash has to write it again. Other checks report that mistake, so writes are
    // counted only if the acceptor remembers everything.
    const remembers = (_: unknown, last: number): boolean => {
      const start = history.steps.slice(0, last + 1);
      if (start[last]!.crashAfter === null) return true;
      const probes = [
        { kind: "prepare", ballot: 0 },
        { kind: "prepare", ballot: 4 },
      ] as const;
      return trial.probe(() =>
        play(module, { ...history, steps: [...start, ...probes] }, trial, families, silent),
      );
    };
    if (history.steps.every(remembers)) countWrites(module, history, trial, families, silent);
  },
});

const requestsAt = (ballots: readonly number[]): History["steps"] =>
  ballots.flatMap((ballot) => (["prepare", "accept"] as const).map((kind) => ({ kind, ballot })));

/** Every two requests, then a restart, a late request, and a prepare whose promise shows what the acceptor remembers. */
const shortHistories = nodes(4).flatMap((family) =>
  requestsAt([0, 1, 2]).flatMap((first) =>
    requestsAt([1, 2, 3].filter((ballot) => ballot >= first.ballot)).flatMap((second) =>
      requestsAt([second.ballot - 1]).map((late): History => ({
        family,
        steps: [first, { ...second, crashAfter: Infinity }, late, { kind: "prepare", ballot: 4 }],
      })),
    ),
  ),
);

/**
 * Histories with one restart between two steps. If the acceptor forgets something, the failure counts against the kind of request
 * (prepare or accept) that it last granted before the restart, not counting repeats.
 */
export const restarts = generated<AcceptorCalls, History, Labels>({
  labels,
  examples: shortHistories,
  inputs: historyWith(fc.constantFrom(null, null, Infinity)),
  count: 100,
  large: hugeHistories(Infinity),
  faults: { initial: "prepare", onPrepare: "prepare", onAccept: "accept" },
  play(module, { family, steps: drawn }, trial, families) {
    const crash = drawn.findIndex(({ crashAfter }) => crashAfter === Infinity);
    const steps = drawn.map((step, nth) => ({ ...step, crashAfter: nth === crash ? Infinity : null }));
    if (crash === -1 || !passesWithoutCrashes(module, { family, steps }, trial, families)) return;
    const granted = new Map<string, Request>();
    let played = 0;
    const report: Report = {
      check(_, holds, explain) {
        const last = [...granted.values()].at(-1);
        if (last === undefined || played <= crash) return holds;
        return trial.check(last.kind, holds, () => {
          const { sentence, expected } = explain();
          return {
            sentence: `${sentence} It had crashed and restarted after granting ${requestText(last)}.`,
            expected,
          };
        });
      },
      covers() {},
    };
    play(module, { family, steps }, trial, families, report, (request, { sent }) => {
      // An accept may count as a promise, and then a later prepare for its ballot adds nothing.
      const isNew = !granted.has(requestText({ ...request, kind: "accept" }));
      if (played++ <= crash && isGranted(sent) && isNew) granted.set(requestText(request), request);
    });
  },
});
