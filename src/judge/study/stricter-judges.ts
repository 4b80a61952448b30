/** Tells a learner when a pass was given by a judge that has since become stricter. The pass itself still counts. */
import { version } from "../../platform/runtime/browser.ts";
import type { ExerciseProgress } from "./progress-record.ts";

interface JudgeChange {
  /** The first version with the stricter judge, as `paxoslab --version` prints it but without the commit's hash. */
  readonly since: string;
  readonly exercises: readonly string[];
  /** What the earlier judge let pass. */
  readonly reason: string;
}

const withProjects = "0.2.0+20261227.0855";

/** A learner is told the first reason that applies, so the most important ones come first. */
export const judgeChanges: readonly JudgeChange[] = [
  {
    since: "0.3.0",
    exercises: ["paxos-server", "replicated-store"],
    reason:
      "The judge used to miss several textbook bugs, such as counting a response to an earlier ballot, and it now searches much better.",
  },
  {
    since: "0.3.0",
    exercises: ["kv-server"],
    reason:
      "The judge now tries keys and values such as the empty string, and also appends while it measures storage.",
  },
  {
    since: withProjects,
    exercises: ["fast-recovery"],
    reason:
      "The solution that we had published was unsafe, and so was our third hint. If the highest reported round has a single value, the coordinator must pick that value, even if it cannot have been chosen in that round.",
  },
  {
    since: withProjects,
    exercises: ["ballots"],
    reason: "The judge now requires `parseBallot` to reject whitespace and to accept leading zeros.",
  },
  {
    since: withProjects,
    exercises: ["acceptor"],
    reason: "The judge now finds more bugs, such as a nack for a request that the acceptor grants.",
  },
  {
    since: withProjects,
    exercises: [
      ..."backoff batcher byzantine-quorum capstone commit-rule compaction durable-acceptor".split(" "),
      ..."fast-quorum find-the-bug flexible-quorum leader learner lease ledger lock-and-commit".split(" "),
      ..."lock-service pbft-backup proposer quorum reconfiguration replica".split(" "),
    ],
    reason: "The judge now tries many more inputs, and finds bugs that it used to miss.",
  },
  {
    since: "0.4.0+20270102.0100",
    exercises: ["kv-server", "replicated-store"],
    reason:
      "The judge now crashes the servers directly after each unusual write, such as a put of the empty string.",
  },
  {
    since: "0.5.0+20270105.0500",
    exercises: ["paxos-server"],
    reason:
      "The judge now tries ballots around rounds 10 and 100, loses the replies of all servers, and finds more bugs in servers that vote for themselves without a message or keep votes from an earlier ballot.",
  },
  {
    since: "0.4.0+20270102.1830",
    exercises: ["paxos-server"],
    reason:
      "The judge now lets the empty string compete with other values, which a proposer must adopt like any other.",
  },
  {
    since: "0.3.0+20261230.2300",
    exercises: ["kv-server", "paxos-server", "replicated-store"],
    reason: "The judge now tries longer runs, more clients and many more unusual strings.",
  },
  {
    since: "0.3.0+20261230.2300",
    exercises: [
      ..."byzantine-quorum commit-rule fast-quorum flexible-quorum lease".split(" "),
      ..."lock-service pbft-backup quorum reconfiguration replica".split(" "),
    ],
    reason: "The judge now tries longer lists and histories.",
  },
  {
    since: "0.4.0+20270102.0100",
    exercises: [
      ..."acceptor batcher byzantine-quorum capstone commit-rule durable-acceptor fast-quorum".split(" "),
      ..."fast-recovery flexible-quorum leader learner lease lock-service pbft-backup proposer".split(" "),
      ..."quorum reconfiguration replica".split(" "),
    ],
    reason: "The judge now tries larger numbers, and more combinations of certificates, quorums and nacks.",
  },
];

const wasPassedEarlier = ({ passedAt, passedWith }: ExerciseProgress): boolean =>
  passedAt !== null && passedWith !== version;

function changeSincePass(slug: string, progress: ExerciseProgress): JudgeChange | undefined {
  if (!wasPassedEarlier(progress)) return undefined;
  const { passedWith = "" } = progress;
  return judgeChanges.find(
    ({ since, exercises }) =>
      exercises.includes(slug) && passedWith.localeCompare(since, "en", { numeric: true }) < 0,
  );
}

const earlierPass =
  "You passed this exercise with an earlier version of the course, and that pass still counts.";

/** The request for a new check, or null if the exercise has not become stricter since it was last passed. */
export function recheckNotice(slug: string, progress: ExerciseProgress): string | null {
  const change = changeSincePass(slug, progress);
  return change ? `${earlierPass} ${change.reason} Please check your solution again.` : null;
}

/** The notice to show beside a failing verdict if the exercise was passed with an earlier version. Otherwise null. */
export function stricterTaskNotice(slug: string, progress: ExerciseProgress): string | null {
  if (!wasPassedEarlier(progress)) return null;
  const otherwise = "If your solution is unchanged, the checks have become stricter since then.";
  return `${earlierPass} ${changeSincePass(slug, progress)?.reason ?? otherwise}`;
}
