// Short runs never get past the first few ballots, so a search can begin where a ballot is about to gain a digit.
import { alone } from "../schedule.ts";
import type { BranchingRun } from "./run.ts";

/** How many ballots before the longer one a branch may begin. */
const margins = [1, 2];

/**
 * Lets server 0 begin this many ballots that nobody hears of, and finds the last one that adds a digit to its messages, as 10 does
 * after 9. Returns checkpoints shortly before that one, at which all servers have heard of the latest ballot, or none if the
 * messages never grow.
 */
export function beforeLongerBallot(run: BranchingRun, ballots: number): readonly (() => void)[] {
  const flow = alone(0);
  const [checkpoints, digits]: [(() => void)[], number[]] = [[], []];
  run.play({ kind: "call", operation: run.write, client: 0, flushes: true, ...flow });
  while (checkpoints.length < ballots) {
    const latest = run.world.held.findLast(({ node }) => node === flow.node);
    digits.push(JSON.stringify(latest?.message ?? null).replaceAll(/\D/g, "").length);
    checkpoints.push(run.checkpoint());
    run.play({ kind: "election", ...flow });
  }
  const longer = digits.indexOf(Math.max(...digits));
  return margins.flatMap((margin) => {
    const restore = checkpoints[longer - margin];
    if (restore === undefined) return [];
    restore();
    run.play({ kind: "resume", ...flow, group: run.servers, hops: 1 });
    run.observe();
    return [run.checkpoint()];
  });
}
