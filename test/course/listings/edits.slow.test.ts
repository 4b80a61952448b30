// Model-made edits to the lessons' listings, and what their checks must say.
import { expect, test } from "vitest";
import { classIn, lessons, listingIn } from "./lessons.ts";

async function checked(number: string, ...edit: string[]) {
  const { lesson, harness } = lessons.find((one) => one.lesson.startsWith(number))!;
  const result = await harness.check(await classIn(lesson, edit));
  return {
    verdict: result.verdict,
    text: Reflect.get(result, Symbol.for("Jupyter.display"))()["text/plain"],
  };
}

/** An edit that replaces every match in lesson 02's listing. */
const renaming = (from: RegExp, to: string) => [
  listingIn("02-single-decree"),
  listingIn("02-single-decree").replaceAll(from, to),
];

const majority = "Math.floor(this.n / 2) + 1";
const threeQuarters = "Math.ceil((3 * this.n) / 4)";

test.each([
  [
    "02",
    "half of the nodes are a quorum",
    [majority, "Math.ceil(this.n / 2)"],
    "4 acceptors, where 2 votes and 2 promises",
  ],
  [
    "03",
    "a proposer relies on its own promise in place of a write",
    [
      "P: this.save();",
      "",
      "  onPrepare(",
      `onPromise(promise: any, from: NodeId) {
        const isLast = this.reports.size === this.quorum - 1;
        if (from === this.id || this.reports.has(this.id) || !isLast) super.onPromise(promise, from);
      }
      onPrepare(`,
    ],
    "crashes",
  ],
  [
    "05",
    "a follower trusts any vote from the same leader",
    ["!sameBallot(vote.ballot, ballot)", "vote.ballot.node !== ballot.node"],
    "the same leader's earlier ballot",
  ],
  ["02", "a quorum has at most six nodes", [majority, `Math.min(6, ${majority})`], "12 acceptors"],
  [
    "08",
    "a fast quorum is two thirds",
    [threeQuarters, "Math.floor((2 * this.n) / 3) + 1"],
    "7 acceptors, a fast quorum of 5",
  ],
  [
    "09",
    "a quorum is 2f + 1",
    ["Math.floor((this.n + this.faults) / 2) + 1", "2 * this.faults + 1"],
    "5 replicas and 1 liar",
  ],
  [
    "09",
    "a replica forgets a certificate that it has reported",
    ["certificate: this.certificate });", "certificate: this.certificate });\n this.certificate = null;"],
    "with no certificate, although it has committed",
  ],
  [
    "09",
    "a pre-prepare resets the certificate",
    ["this.commits.clear();", "this.commits.clear();\n this.certificate = null;"],
    "step 1 of the proof",
  ],
  [
    "02",
    "the value with the most reports wins",
    [
      "G: if (highest)",
      "if (votes.length === 3 && votes[1]!.value === votes[2]!.value) return votes[1]!.value;\n G: if (highest)",
    ],
    "two of which report earlier votes",
  ],
  [
    "03",
    "a vote for the same value is not saved",
    [
      "    this.accepted = { ballot, value };\n R:",
      "    const isNew = this.accepted?.value !== value;\n this.accepted = { ballot, value };\n R: if (isNew)",
    ],
    "step 3 of lesson 02's proof",
  ],
  [
    "02",
    "a promise has no report at all",
    ["{ ballot, accepted: this.accepted }", "{ ballot }", "from, accepted);", "from, null);"],
    "agreement",
  ],
  [
    "03",
    "only the first round is saved",
    ["P: this.save();", "if (this.round === 1) this.save();"],
    "learned implies chosen",
  ],
  [
    "03",
    "a report has the ballot of the promise",
    [
      "    this.promised = ballot;\n Q:",
      "if (this.accepted) this.accepted.ballot = this.promised;\n this.promised = ballot;\n Q:",
    ],
    "Violated",
  ],
  [
    "09",
    "a vote is reported as a certificate",
    ["certificate: this.certificate }", "certificate: this.supported }"],
    "no quorum has supported",
  ],
  [
    "09",
    "the commits of an earlier view count",
    ["    this.commits.clear();\n", ""],
    "without the commits of a quorum",
  ],
])("lesson %s is violated if %s", { timeout: 120_000 }, async (lesson, _, edit, words) => {
  expect(await checked(lesson, ...edit)).toEqual({
    verdict: "violated",
    text: expect.stringContaining(words),
  });
});

test.each<[string, string, string[]]>([
  [
    "02",
    "every field has another name",
    renaming(/(?<=this\.|^  )(accepted|promised|round|reports|voters)\b/gm, "my_$1"),
  ],
  ["02", "the decision is the bare value", ["this.decide({ ballot, value })", "this.decide(value)"]],
  [
    "02",
    "the lower node wins a tie between ballots",
    [
      "compareBallots, isAbove, ",
      "",
      "type Proposal =",
      "const compareBallots = (a, b) => a.round - b.round || b.node - a.node;\nconst isAbove = (a, b) => compareBallots(a, b) > 0;\ntype Proposal =",
    ],
  ],
  [
    "02",
    "phase 1 needs all nodes, and phase 2 only one",
    [
      "E: if (this.reports.size >= this.quorum)",
      "E: if (this.reports.size >= this.n)",
      "this.reports.size < this.quorum",
      "this.reports.size < this.n",
      "this.voters.size < this.quorum",
      "this.voters.size < 1",
    ],
  ],
  ["08", "a fast quorum is unanimous", [threeQuarters, "this.n"]],
  [
    "09",
    "the field of the certificate has another name",
    [
      "  certificate: Vote | null = null;",
      "  proof: Vote | null = null;",
      "G: this.certificate",
      "G: this.proof",
      "this.certificate }",
      "this.proof }",
    ],
  ],
])("lesson %s passes if %s", { timeout: 120_000 }, async (lesson, _, edit) => {
  expect((await checked(lesson, ...edit)).verdict).toBe("passed");
});

test.each([
  [
    "02",
    "an acceptor never changes its value",
    [
      "H: if (isAbove(this.promised, ballot))",
      "H: if (isAbove(this.promised, ballot) || (this.accepted && this.accepted.value !== value))",
    ],
    /runs two ballots undisturbed, with only \w+ down, and neither decides\.\n\n 1\. /,
  ],
  [
    "09",
    "a replica refuses whatever contradicts its own certificate",
    [
      "    this.supported = { view, value };",
      "if (this.certificate && this.certificate.value !== value) return;\n this.supported = { view, value };",
    ],
    /hears from the liar before Andheri.*\n\n 1\. /,
  ],
])("lesson %s shows the run that gets stuck if %s", { timeout: 120_000 }, async (lesson, _, edit, run) => {
  const { verdict, text } = await checked(lesson, ...edit);
  expect([verdict, text]).toEqual(["inconclusive", expect.stringContaining("but it can get stuck.")]);
  expect(text).toMatch(run);
});

test("a check gives no verdict without a message that it needs", { timeout: 120_000 }, async () => {
  expect(await checked("02", ...renaming(/(?<="|on)[Aa]ccepted(?="|\()/g, "Voted"))).toEqual({
    verdict: "inconclusive",
    text: expect.stringContaining("No verdict on Paxos: the check needs a message “accepted”"),
  });
  await expect(checked("02", "this.decide({ ballot, value })", "this.decide(true)")).rejects.toThrow(
    "cannot tell what the program decides",
  );
});
