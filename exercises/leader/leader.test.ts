import { noOp, type Value } from "paxoslab/protocols/multi-paxos";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { valuesToPropose } from "#exercise/leader/leader.ts";

const command = (client: number, text: string) => ({ client, sequence: 0, command: text });
const batch = (client: number, text: string): Value<string> => ({
  kind: "commands",
  commands: [command(client, text)],
});
const ballot = (round: number) => ({ round, node: 1 });
const [drains, pumps] = [batch(1, "drains"), batch(2, "pumps")];

test("with nothing reported, the clients' commands come first", () => {
  expect(valuesToPropose([[], []], 4, [command(1, "drains"), command(2, "pumps")])).toEqual([drains, pumps]);
});

test("the report with the highest ballot wins its slot", () => {
  const promises = [
    [{ slot: 4, ballot: ballot(1), value: drains }],
    [{ slot: 4, ballot: ballot(2), value: pumps }],
  ];

  expect(valuesToPropose(promises, 4, [])).toEqual([pumps]);
});

test("a gap gets a no-op, and a client's command follows the last report", () => {
  const promises = [[{ slot: 5, ballot: ballot(1), value: drains }], []];

  expect(valuesToPropose(promises, 4, [command(2, "pumps")])).toEqual([noOp, drains, pumps]);
});

test("a report before `from` is ignored", () => {
  expect(valuesToPropose([[{ slot: 3, ballot: ballot(1), value: drains }]], 4, [])).toEqual([]);
});

test("passes the judge", () => assertPasses("#exercise/leader/leader.ts", import.meta.url), 120_000);
