import { describe, expect, it } from "vitest";
import { isPass, type Verdict } from "../../../../src/course/judge/index.ts";
import { exercises } from "../all-exercises.ts";
import { improbableMistakes, judged } from "../bank.ts";

async function verdictOn(slug: string, idea: string, seed: number): Promise<Verdict> {
  const exercise = exercises.find((one) => one.slug === slug)!;
  const planted = [...exercise.mutants, ...(await improbableMistakes(slug))];
  const mutant = planted.find(({ name }) => name === idea);
  expect(mutant, `${slug} has no planted bug “${idea}”`).toBeDefined();
  return judged(exercise, mutant!.module, { seed, until: "first failure" });
}

/** What the first failed case says. */
function sentenceOf({ cases }: Verdict): string {
  const outcome = cases.find((one) => one.outcome.kind === "failed")?.outcome;
  return outcome?.kind === "failed" ? outcome.finding.sentence : "";
}

/** A zero or an empty value, the end of a long list, and high numbers come up with every seed. */
describe.each([
  ["ledger", "checks each change of an order by itself"],
  ["ledger", "looks at promised money only for the first account of an order"],
  ["ledger", "takes an account that holds 0 for one that is not open"],
  ["ledger", "takes transfer 0 for none"],
  ["ledger", "remembers only the last 50 outcomes"],
  ["lock-service", "takes client 0 for nobody"],
  ["batcher", "takes a delay of 0 for none"],
  ["fast-quorum", "keeps quorums in masks of 8 bits"],
  ["flexible-quorum", "compares a quorum with its neighbours in the other list"],
  ["byzantine-quorum", "tries at most two silent nodes"],
  ["fast-recovery", "looks at the first two plans only"],
  ["pbft-backup", "checks the proofs of the first 2f + 1 view changes only"],
  ["capstone", "executes at most 16 values after a crash"],
  ["capstone", "takes node 0 for nobody"],
  ["proposer", "takes a plan that was accepted at a ballot of node 0 for none"],
  ["proposer", "reads the reports of five acceptors at most"],
  ["proposer", "replaces a report of an empty plan by any other"],
  ["proposer", "takes an empty task for none"],
  ["acceptor", "keeps nodes in 7 bits: 226 is 98"],
  ["acceptor", "takes a vote in round 0 for none"],
  ["acceptor", "tells nine learners at most"],
  ["ballots", "takes a ballot of node 0 that it has seen for none"],
  ["learner", "takes what it has learned at a ballot of node 0 for nothing"],
  ["learner", "remembers ten acceptors of a ballot at most"],
  ["quorum", "compares the first ten members only"],
  ["quorum", "looks at as many quorums of phase 2 as there are of phase 1"],
  ["quorum", "thinks that the quorums of one list always meet"],
  ["ballots", "is content if one line of the text is a ballot"],
  ["backoff", "rounds with “| 0”, which has room for 31 bits"],
  ["compaction", "does not look at the wards after a silent one"],
  ["commit-rule", "compares commands, not terms"],
  ["commit-rule", "commits less for a message that ends before its commit index"],
  ["commit-rule", "takes back what was committed"],
  ["batcher", "takes any batch of its desk for this one"],
  ["ledger", "refuses an order that changes nothing"],
  ["ledger", "forgets all that is prepared when one transfer ends"],
  ["lock-and-commit", "takes a block of view 0 for none"],
  ["pbft-backup", "compares the orders as texts, so that the order of keys matters"],
  ["pbft-backup", "orders each digest once"],
  ["leader", "proposes each value once, and a no-op where it is reported again"],
  ["acceptor", "takes a vote for null for none"],
])("%s: whoever %s", (slug, idea) => {
  it.each([1, 2, 3, 4, 5])("loses points with seed %i, and reads a sentence", async (seed) => {
    const verdict = await verdictOn(slug, idea, seed);
    expect(isPass(verdict)).toBe(false);
    expect(sentenceOf(verdict).length).toBeLessThan(700);
  });
});

describe("a message names the one thing that matters", () => {
  it.each([
    [
      "capstone",
      "tells the acceptor of its latest vote, whatever the slot",
      /should know: promised .* It is told: promised .*, voted in ballot .* That is the vote of another slot\.$/,
    ],
    [
      "batcher",
      "counts the time of a command that may not go",
      /has waited so long, and it cannot go: its client has a command under way\.$/,
    ],
    [
      "batcher",
      "lets a client go on while its command is under way",
      /\d cannot go: its client has a command under way\.$/,
    ],
    [
      "durable-acceptor",
      "takes ballots of the same round for the same one, and writes no second promise",
      /nothing is written\. Its disk knows ballot .*, which has the same round and is another ballot\.$/,
    ],
    [
      "pbft-backup",
      "takes the primary of the new view out of the backups",
      /It refuses what replica \d+ reports: number \d+ has prepared in view \d+, with the backups .* are a proof\.$/,
    ],
    [
      "replica",
      "waits at an empty batch",
      /executes slot \d+: an empty batch\. Its next slot should be \d+; it is \d+\.$/,
    ],
    [
      "leader",
      "proposes each value once, and a no-op where it is reported again",
      /The same is reported for slot \d+\. .* it proposes a no-op\.$/,
    ],
    [
      "ledger",
      "forgets all that is prepared when one transfer ends",
      /Transfers \d+ and \d+ are prepared, .* Its balance is \d+; it should be \d+\.$/,
    ],
    [
      "lock-and-commit",
      "locks at the first certificate, of which no other ward may have heard",
      /^Blocks? .*: it should lock (nothing|block \d+); it locks block \d+\.$/,
    ],
  ])("%s: %s", async (slug, idea, sentence) => {
    expect(sentenceOf(await verdictOn(slug, idea, 1))).toMatch(sentence);
  });
});
