import type { Listing } from "../listing.ts";

export const listing: Listing = {
  lesson: "10b-quorums-and-commit",
  protocol: ["commit-handler"],
  except: ["withHandler"],
  check: ["commit-check"],
  stalling: { "an empty name counts as no transaction": ["value === null", "!value"] },
  unsafe: {
    "an RM's own vote is taken to be prepared": [
      "verdict: highestVote(",
      'verdict: highestVote(reported, rm)?.ballot === null ? "prepared" : highestVote(',
    ],
    "ballots are compared as strings": [
      "isAbove(vote.ballot, highest.ballot)",
      "(!highest.ballot || `${vote.ballot.round}.${vote.ballot.node}` > `${highest.ballot.round}.${highest.ballot.node}`)",
    ],
    "an old promise counts": [" || !sameBallot(phase.ballot, ballot)", ""],
    "the first report wins": [" || (vote.ballot !== null && isAbove(vote.ballot, highest.ballot))", ""],
    "the last report with a ballot wins": [" && isAbove(vote.ballot, highest.ballot)", ""],
    "a duplicate promise counts": ["withNode(phase.promises, from)", "[...phase.promises, from]"],
    "only the last promise is read": ["...phase.reported, ", ""],
    "a quorum is always two": ["majoritySize(roles.acceptors.length)", "2"],
    "the leader proposes again after another promise": [
      'enter({ kind: "listening" })',
      "enter({ ...phase, promises, reported })",
    ],
    "any reported abort wins over a later prepared": [
      "let highest: Vote | undefined;",
      'const veto = votes.find((one) => one.rm === rm && one.verdict === "aborted");\n  if (veto) return veto;\n  let highest: Vote | undefined;',
    ],
  },
  missedSeeds: { "any reported abort wins over a later prepared": [5, 6, 8] },
  harmless: {
    "The left operand is never a falsy value that differs from the default.": [
      "onPhase1b: highestVote(votes, rm) ?? [] → ((highestVote(votes, rm)) || ([]))",
      'onPhase1b: highestVote(reported, rm)?.verdict ?? "aborted" → ((highestVote(reported, rm)?.verdict) || ("aborted"))',
    ],
  },
  surviving: {
    "waits for more promises than it needs": [
      "onPhase1b: promises.length < majoritySize(roles.acceptors.length) → promises.length <= majoritySize(roles.acceptors.length)",
    ],
  },
};
