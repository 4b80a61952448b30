import { expect, test } from "vitest";
import { nextView, Replicas, request } from "../../../../src/course/listings/pbft-runs.ts";
import { describeSheet, drawSheet, layOutSheet, type Sheet } from "../../../../src/figures/sheet/index.ts";
import { namesWithin } from "../../../../src/figures/sheet/pbft/words.ts";
import { classIn } from "../../../course/listings/lessons.ts";
import { randomRun, redMarksIn, Replica, sheetOf, without } from "./runs.ts";

const svgOf = (sheet: Sheet, width = 780): string =>
  drawSheet(sheet, { title: "", alt: "", width, values: ["drains", "pumps"] }).replace(
    /<style>.*<\/style>/s,
    "",
  );

/** Bandra proposes the drains, and Dadar is a liar that says nothing. */
function afterPrePrepare(Class = Replica): Replicas {
  const run = new Replicas({ Class }, 4);
  run.request(0, request("drains"));
  run.pass("prePrepare", [0], run.correct);
  return run;
}

test("a certificate that the next view adopts is an arrow", () => {
  const run = afterPrePrepare();
  run.pass("prepare", run.correct, [2]);
  nextView(run, run.correct, 1, "pumps");
  run.deliver(({ to }) => to !== 3);
  expect(svgOf(sheetOf(run))).toMatch(/class="reported hue0" d="[^"]*l6 6l-6 6"/);
  expect(describeSheet(sheetOf(run)).join("\n")).toMatchInlineSnapshot(`
    "A quorum is 3 of 4. Dadar is a liar.
    View 0 of Bandra, for drains. Bandra and Kurla: prepare, may not commit; Andheri: prepare, commit; Dadar: empty.
    View 1 of Kurla, for drains. Bandra and Kurla: view-change, prepare, commit; Andheri: view-change with a certificate for drains in view 0 (adopted), prepare, commit; Dadar: empty. Executed by Bandra, Kurla and Andheri."
  `);
});

test("the stamp names only the replicas that had a quorum of commits", () => {
  const run = afterPrePrepare(without("H"));
  run.pass("prepare", run.correct, run.correct);
  run.pass("commit", [0], [1]);
  // Without its line H, a replica never waits for a quorum, so this execution, which names no view, is added by hand.
  for (const from of [0, 1])
    run.events.push({
      kind: "deliver",
      node: 2,
      from,
      message: { kind: "commit", view: 0, value: "drains" },
    });
  run.events.push({ kind: "decide", node: 2, decision: { value: "drains" } });
  expect(svgOf(sheetOf(run))).toMatch(/EXECUTED.*>by Andheri</);
  expect(redMarksIn(sheetOf(run))).toEqual(["Kurla, view 0: received only 1 commit"]);
});

test("a view-change is marked if no quorum had prepared its certificate", async () => {
  const run = new Replicas(
    {
      Class: await classIn("09-byzantine", ["certificate: this.certificate", "certificate: this.supported"]),
    },
    4,
    [0],
  );
  run.supply(0, 1, { kind: "prePrepare", view: 0, value: "drains", reports: [] });
  run.timer(1, "timeout");
  expect(redMarksIn(sheetOf(run))).toEqual(["Kurla, view 1: invented certificate"]);
});

test("a sheet with too many columns for a phone says so, and explains its red marks in sentences", () => {
  const sheet = sheetOf(randomRun(without("H"), 0));
  const { shown, omitted, notes } = layOutSheet(sheet, 350, true);
  expect([shown.length, omitted > 0]).toEqual([3, true]);
  expect(notes!.join(" ")).toMatch(
    /on 1 commit, where a quorum is 3\..* Not shown, for lack of room: \d columns?\.$/,
  );
  expect(svgOf(sheet, 350)).not.toContain("executed on");
});

test.each([
  [4, 120, "to Bandra, Kurla"],
  [4, 50, "to B, K"],
  [4, 35, "to BK"],
  // Bandra and Byculla have the same initial.
  [7, 50, "to 2"],
])("among %i replicas, two listeners in %i px are “%s”", (n, room, words) => {
  expect(namesWithin(room, "to", [0, 1], sheetOf(new Replicas({ Class: Replica }, n)))).toBe(words);
});
