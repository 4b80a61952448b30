import { describe, expect, it } from "vitest";
import { simulate } from "../../../src/engine/sim/index.ts";
import { byzantineGroup } from "../../../src/protocols/byzantine/index.ts";
import { at, milliseconds, nodes, type Time } from "../../../src/protocols/core/index.ts";
import { hotStuff, type HotStuff } from "../../../src/protocols/hotstuff/index.ts";

const service = { name: "echo", initial: null, apply: (state: null, result: string) => ({ state, result }) };
const timeout = milliseconds(200);
const requestAt = 100 * timeout;

interface Case {
  readonly replicas: number;
  readonly votesTo: "leader" | "next leader";
}

/**
 * Submits a command at a node outside the group, either to a new chain or to one that is idle after an earlier command.
 * Returns the whole timeouts that pass until the answer, and until the last message of the run.
 */
function run(
  { replicas, votesTo }: Case,
  victim: number,
  crashAt: Time,
  isNew: boolean,
  loss: number,
  seed: number,
) {
  const ask = (time: Time, client: number) =>
    at<HotStuff<null, string, string>>(time, {
      kind: "request",
      node: replicas,
      request: { kind: "execute", client, sequence: 0, command: "drains" },
    });
  let lastSent = 0;
  const { decisions } = simulate({
    protocol: hotStuff({
      group: byzantineGroup(replicas),
      service,
      votesTo,
      timing: { timeout, retry: timeout / 2 },
    }),
    nodes: replicas + 1,
    seed,
    network: { latency: { kind: "uniform", min: 500, max: 1_500 }, loss, duplication: 0, ordering: "any" },
    schedule: [
      ...(isNew ? [] : [ask(0, 0)]),
      at(crashAt, { kind: "crash", node: victim }),
      ask(requestAt, 1),
    ],
    untilTime: requestAt + 300 * timeout,
    observer(event) {
      if (event.kind === "send") lastSent = event.at;
    },
  });
  const answer = decisions.find(({ decision }) => decision.kind === "answered" && decision.client === 1);
  const timeoutsUntil = (time: Time) => Math.floor((time - requestAt) / timeout);
  return { answered: timeoutsUntil(answer?.at ?? Infinity), quiet: timeoutsUntil(lastSent) };
}

/** Crashes each replica before the request, and at each of the message delays that a command takes. */
function everyCrash(group: Case, loss: number) {
  const times = nodes(14).map((delays) => requestAt + milliseconds(delays) - 1);
  const crashes = nodes(group.replicas).flatMap((victim) => times.map((time) => ({ victim, time })));
  return crashes.flatMap(({ victim, time }, seed) =>
    [true, false].map((isNew) => run(group, victim, time, isNew, loss, seed)),
  );
}

/**
 * Getting past the crashed leader takes two timeouts: one to learn the last QC, and one to give up on the crashed leader's
 * view. Then three correct leaders follow, which form a three-chain.
 *
 * With four replicas and votes to the next leader, the votes for the third block go to the crashed replica, so the others
 * must get past it a second time, with a timeout that has doubled: 1 + 1 + 2 + 2.
 */
describe.each([
  { replicas: 4, votesTo: "leader", timeouts: 2 },
  { replicas: 5, votesTo: "leader", timeouts: 2 },
  { replicas: 7, votesTo: "leader", timeouts: 2 },
  { replicas: 4, votesTo: "next leader", timeouts: 6 },
  { replicas: 5, votesTo: "next leader", timeouts: 2 },
  { replicas: 7, votesTo: "next leader", timeouts: 2 },
] as const)("HotStuff with one of $replicas replicas down, and votes to the $votesTo", (group) => {
  it(`answers after at most ${group.timeouts} timeouts, and then becomes idle`, () => {
    const runs = everyCrash(group, 0);
    expect(Math.max(...runs.map(({ answered }) => answered))).toBe(group.timeouts);
    expect(Math.max(...runs.map(({ quiet }) => quiet))).toBe(group.timeouts);
  });

  // The first loss costs a timeout, because only then do the replicas start to resend. If that timeout fails a view, they may
  // have to get past the crashed leader again, which takes two doubled timeouts.
  it.each([0.05, 0.1, 0.2])(
    "answers nine times in ten within five more timeouts, at a loss rate of %d",
    (loss) => {
      const waits = everyCrash(group, loss).map(({ answered }) => answered);
      expect(waits.filter((wait) => wait <= group.timeouts + 5).length / waits.length).toBeGreaterThanOrEqual(
        0.9,
      );
      expect(Math.max(...waits)).toBeLessThan(30);
    },
  );
});
