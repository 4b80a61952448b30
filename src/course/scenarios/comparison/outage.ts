import { createRandom, milliseconds, nodes, seconds, type Duration } from "../../../protocols/core/index.ts";
import { distributionOf, type Distribution } from "../../../engine/monitoring/index.ts";
import { crashAndRestart } from "./faults.ts";
import { runWithClients } from "./run.ts";
import { commonTiming, logSystem, replicasFor, type LogName } from "./systems.ts";

/** An outage, as the clients see it. */
export interface OutageReport {
  /** The longest time between two answers. */
  readonly gap: Duration;
  readonly latency: Distribution;
  readonly unanswered: number;
  /** Commands that were answered and then lost; must be 0. */
  readonly lost: number;
  /** Commands that were executed twice; must be 0. */
  readonly doubled: number;
  /** Describes the safety violation, or is null if there was none. */
  readonly problem: string | null;
}

/** The time at which clients start. A leader has been elected by then. */
const opening = seconds(1);

/**
 * Under 200 commands a second, the leader and f - 1 other replicas crash at once, and restart after 1.5 seconds. The others are
 * among the 2f that follow the leader, so that one seed means the same outage for protocols of different sizes.
 */
export function outage(name: LogName, f: number, seed: number): OutageReport {
  const [random, replicas] = [createRandom(seed, "troubles"), replicasFor(name, f)];
  const at = opening + milliseconds(500) + random.integer(0, milliseconds(500));
  const offsets = [0, ...random.shuffle(nodes(2 * f + 1).slice(1)).slice(0, f - 1)];
  const [restartAt, lastAskedAt] = [at + seconds(1.5), at + seconds(2.5)];
  const { run, clients } = runWithClients(logSystem(name, { replicas, timing: commonTiming }), {
    seed,
    untilTime: lastAskedAt + seconds(1.5),
    trace: "off",
    story: (clients) => [
      ...clients.start(200, opening, lastAskedAt),
      ...crashAndRestart({
        at,
        restartAt,
        victims: () => offsets.map((offset) => (clients.leader + offset) % replicas),
      }),
    ],
  });
  const { answers, waiting } = clients;
  const sums = new Set(answers.map(({ result }) => result as number));
  // No commands are sent after that time, so a later gap is not an outage.
  const times = [...answers.map((answer) => Math.min(answer.at, lastAskedAt)), lastAskedAt];
  return {
    gap: Math.max(...times.map((time, index) => time - (times[index - 1] ?? opening))),
    latency: distributionOf(answers.map(({ took }) => took)),
    unanswered: waiting,
    // If two clients got the same sum, one of their increments was lost.
    lost: answers.length - sums.size,
    doubled: Math.max(0, Math.max(...sums) - answers.length - waiting),
    problem: run.violation?.problem ?? null,
  };
}
