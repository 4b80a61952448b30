import { expect, it } from "vitest";
import { spaceTime } from "../../../src/figures/index.ts";
import { describeChanges, describeResult } from "../../../src/figures/space-time/changes.ts";
import { defaultLabels } from "../../../src/figures/words.ts";
import { whatIf, type Change } from "../../../src/engine/sim/what-if.ts";
import { calm } from "../support/runs.ts";

const { trace } = calm();

const sentOf = (kind: string, to: number): number => {
  const sent = trace.events.find(
    (event) => event.kind === "send" && event.message.kind === kind && event.to === to && event.node !== to,
  );
  return sent?.kind === "send" ? sent.id : -1;
};

function describeWhatIf(...changes: readonly Change[]): readonly (string | null)[] {
  const { changed, trace: after } = whatIf(trace, changes)!;
  return [
    ...describeChanges(changed, trace.names, defaultLabels),
    describeResult(trace, after, defaultLabels),
  ];
}

const toKurla: Change = { kind: "message", id: sentOf("prepare", 2) };

it("describeChanges reports only the current fate of a message that was changed repeatedly", () => {
  expect(describeWhatIf(toKurla)[0]).toMatchInlineSnapshot(`"“prepare 1:0” from Bandra to Kurla is lost."`);
  expect(describeWhatIf(toKurla, toKurla)).toMatchInlineSnapshot(`
    [
      "“prepare 1:0” from Bandra to Kurla is late.",
      "All three still decide ₹500 crore.",
    ]
  `);
  expect(describeWhatIf(toKurla, toKurla, toKurla)).toEqual(["All three still decide ₹500 crore."]);
});

it("describeResult lists the nodes that still decide after a crash", () => {
  expect(describeWhatIf({ kind: "node", node: 2, at: 0 })).toMatchInlineSnapshot(`
    [
      "Kurla crashes at 0 µs.",
      "Only Bandra and Andheri decide ₹500 crore.",
    ]
  `);
});

it("describeResult returns null if nobody decides, and the diagram's outcome explains why", () => {
  const { trace: after } = whatIf(trace, [
    { kind: "node", node: 1, at: 0 },
    { kind: "node", node: 2, at: 0 },
  ])!;
  expect(describeResult(trace, after, defaultLabels)).toBeNull();
  expect(spaceTime(after).outcome).toMatchInlineSnapshot(
    `"Nobody decided: 1 of 3 nodes is alive, but 2 are needed."`,
  );
});
