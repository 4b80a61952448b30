import { expect, test } from "vitest";
import { naiveMajority } from "../../src/course/scenarios/index.ts";
import { runLesson } from "./support/run-lesson.ts";
import { editedTo, knobAt } from "./support/settings.ts";

const { read, rerun, textOf, correctChoice } = await runLesson("01-bmc-meeting");

test("never deciding breaks only termination", () => {
  expect(correctChoice("ask-agree")).toBe("only termination");
});

test("a single majority vote leaves all 227 undecided", async () => {
  const { undecided } = await read(({ majorityVote }) => majorityVote.summary);
  expect(textOf("one-vote")).toMention(Math.floor(undecided / 2) + 1);
  const { drains, pumps } = await read(({ tally }) => tally);
  expect(textOf("stuck")).toMentionInOrder(drains, pumps, drains + pumps, undecided - drains - pumps);
});

test("about half of the slider's 30 evenings end in a split vote", () => {
  const stuck = Array.from({ length: 30 }, (_, nth) => naiveMajority.run({ seed: nth + 1 }).summary).filter(
    ({ undecided }) => undecided === 227,
  );
  expect(Math.abs(stuck.length - 15)).toBeLessThanOrEqual(4);
});

test("the sheets show a ballot that promises have closed, and a proposer that must follow the highest vote", async () => {
  const [promises, answers] = await read(({ promiseSheet, answersSheet }) => [
    promiseSheet.text,
    answersSheet.text,
  ]);
  expect(promises).toMatch(/ballot 1 proposes drains.*Verdict: cannot win\./);
  expect(promises).toContain("Bandra: promised, voted for drains; Kurla: promised, closed; Andheri: closed.");
  expect(promises).toMatch(/^ballot 2.*Kurla and Andheri: promised/m);
  expect(answers).toMatch(/^ballot 2.*Kurla: voted for pumps; Andheri: unknown/m);
  expect(answers).toMatch(
    /drains.*cannot win because of ballot 2.*may have won, with only pumps.*must propose pumps/s,
  );
});

test("the chambers count the votes and decisions of their runs", async () => {
  const legends = await read(({ voteChamber, secondVoteChamber, finalChamber }) =>
    [voteChamber, secondVoteChamber, finalChamber].map(({ alt }) =>
      /Seats: (.*)\./.exec(alt)![1]!.split(", "),
    ),
  );
  expect(legends).toEqual([
    ["drains: 110", "cut off: 10", "pumps: 107"],
    ["drains: 1 (Bandra 1)", "pumps: 226"],
    ["drains: 227"],
  ]);
});

test("voting again lets Bandra and then Dadar decide different values", async () => {
  const deciders = await read(({ askedAgain }) =>
    askedAgain.run.decisions.slice(0, 2).map(({ node }) => askedAgain.groupOf(node)),
  );
  const counts = await read(({ askedAgain }) => Object.values(askedAgain.summary.decided));
  expect(textOf("voting-again")).toMentionInOrder(deciders[0], "drains", deciders[1], "pumps");
  expect(textOf("two-contracts")).toMentionInOrder(Math.min(...counts), Math.max(...counts));
});

test("with the rules, Dadar's representative proposes the drains, on which every node decides", async () => {
  const { proposals, decided } = await read(({ repaired }) => ({
    proposals: repaired.trace.events.flatMap((event) =>
      event.kind === "send" && event.message.kind === "proposal" && repaired.groupOf(event.node) === "Dadar"
        ? event.message.plan
        : [],
    ),
    decided: Object.entries(repaired.summary.decided),
  }));
  expect([...new Set(proposals)]).toEqual([expect.stringContaining("drains")]);
  expect(decided).toEqual([[expect.stringContaining("drains"), 227]]);
  expect(textOf("repaired")).toMention("Dadar", decided[0]![1]);
});

test("the smaller side of a partition never gets to propose", async () => {
  const [askers, proposers] = await read(({ split }) =>
    ["prepare", "accept"].map((kind) =>
      split.trace.events.flatMap((event) =>
        event.kind === "send" && event.message.kind === kind ? event.node : [],
      ),
    ),
  );
  expect([new Set(askers), new Set(proposers)]).toEqual([new Set([0, 114]), new Set([0])]);
  expect(await read(({ splitChamber }) => splitChamber.alt)).toMatch(/Seats: drains: 114, [a-z ]+: 113\./);
  expect(correctChoice("ask-split-smaller")).toBe(
    "It decides nothing, because its proposer never gets to propose a value.",
  );
});

test("ten absences often stop a single vote, but it takes 114 to stop Paxos", async () => {
  const [vote, paxos] = await read(({ absences }, { meanOf }) =>
    (["a single vote", "Paxos"] as const).map((protocol) =>
      [0, 10, 113, 114].map((down) => meanOf(absences, { protocol, down }, "decided")),
    ),
  );
  expect(paxos).toEqual([100, 100, 100, 0]);
  expect([vote![0], vote![2]]).toEqual([100, 0]);
  expect(vote![1]).toBeLessThan(75);
});

test("on every evening, the headline names a majority exactly if a value has 114 votes", async () => {
  const evenings = await rerun(
    ["majority-run"],
    knobAt("seed", [1, 2, 3, 15, 16, 30]),
    ({ tally, voteChamber }) => ({ tally, headline: voteChamber.title }),
  );
  for (const { result } of evenings) {
    const winner = Object.entries(result.tally).find(([, votes]) => votes >= 114)?.[0];
    expect(result.headline).toBe(winner ? `The ${winner} have a majority` : "Neither value has a majority");
  }
});

test("with one plan or three, Paxos still decides until 114 nodes are down, and so does a single vote on one plan", async () => {
  const settings = editedTo('["drains", "pumps"]; //', [
    '["drains"]; //',
    '["drains", "pumps", "roads"]; //',
  ]);
  const [one, three] = await rerun(
    ["absent-setup", "absent-experiment"],
    settings,
    ({ absences }, { meanOf }) =>
      (["a single vote", "Paxos"] as const).map((protocol) =>
        [0, 40, 113, 114].map((down) => meanOf(absences, { protocol, down }, "decided")),
      ),
  );
  const untilMajority = [100, 100, 100, 0];
  expect(one!.result).toEqual([untilMajority, untilMajority]);
  expect(three!.result[1]).toEqual(untilMajority);
  expect(three!.result[0]![0]).toBeLessThan(100);
});

test("in a council of 101, Paxos decides nothing once a majority is down, even if more are absent than exist", async () => {
  const [smaller] = await rerun(
    ["absent-setup", "absent-experiment"],
    editedTo("nodes(227)", ["nodes(101)"]),
    ({ absences }, { meanOf }) =>
      [40, 80, 113, 114, 130].map((down) => meanOf(absences, { protocol: "Paxos", down }, "decided")),
  );
  expect(smaller!.result).toEqual([100, 0, 0, 0, 0]);
});
