import type { Duration, Time } from "../../../protocols/core/index.ts";
import { branchesOf, orderFor, type BranchCommand, type BranchState, type Coordinated } from "./branch.ts";
import type { Question } from "./vocabulary.ts";

export interface OpenTask {
  readonly branch: number;
  readonly task: Question["task"];
}

/**
 * The unfinished tasks of the transfers that a branch coordinates. They follow from the log alone, so every
 * leader of the branch finds the same ones.
 */
export function openTasksOf({ coordinated }: BranchState): readonly OpenTask[] {
  return Object.values(coordinated).flatMap(
    ({ wish: request, votes, result, finished }): readonly OpenTask[] => {
      const branches = branchesOf(request);
      if (result === null) {
        return branches
          .filter((branch) => votes[branch] === undefined)
          .map((branch) => ({ branch, task: { kind: "prepare", order: orderFor(branch, request) } }));
      }
      return branches
        .filter((branch) => !finished.includes(branch))
        .map((branch) => ({ branch, task: { kind: "finish", transfer: request.transfer, result } }));
    },
  );
}

/** A "give up" command for each transfer whose wait for votes has timed out. */
export function timedOutTransfers(
  { coordinated }: BranchState,
  now: Time,
  voteTimeout: Duration,
): readonly BranchCommand[] {
  const isLate = ({ asked, result }: Coordinated): boolean => result === null && now > asked + voteTimeout;
  return Object.values(coordinated)
    .filter(isLate)
    .map(({ wish: request }) => ({ kind: "give up", transfer: request.transfer }));
}

export const taskKey = ({ branch, task }: OpenTask): string =>
  `${task.kind} ${task.kind === "prepare" ? task.order.transfer : task.transfer} at ${branch}`;
