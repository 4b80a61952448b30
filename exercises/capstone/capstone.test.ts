import { emptyArray, itemAt, withItem } from "paxoslab/core";
import { noOp, type ClientCommand, type SlotProposal, type Value } from "paxoslab/protocols/multi-paxos";
import { assertPasses } from "paxoslab/study";
import { expect, test } from "vitest";
import { acceptorAt, proposals, recovered, withAcceptor } from "#exercise/capstone/capstone.ts";

const command = (client: number, text: string) => ({ client, sequence: 0, command: text });
const batch = (client: number, text: string): Value<string> => ({
  kind: "commands",
  commands: [command(client, text)],
});
const ballot = (round: number) => ({ round, node: 1 });
const [drains, pumps] = [batch(1, "drains"), batch(2, "pumps")];

// The node has promised ballot 5, and has accepted proposals in slots 0 and 2.
const inSlot0 = { ballot: ballot(1), value: drains };
const inSlot2 = { ballot: ballot(2), value: pumps };
const memory = { promised: ballot(5), log: withItem(withItem(emptyArray, 0, inSlot0), 2, inSlot2) };

test("the acceptor sees the node's promise, and the proposal of its own slot", () => {
  expect(acceptorAt(memory, 0)).toMatchObject({ promised: ballot(5), accepted: inSlot0 });
  expect(acceptorAt(memory, 1)).toMatchObject({ promised: ballot(5), accepted: null });
});

test("accepting in one slot raises the promise for all, and leaves the other slots unchanged", () => {
  const accepted = { ballot: ballot(7), value: noOp };

  const { promised, log } = withAcceptor(memory, 1, { promised: ballot(7), accepted });

  expect(promised).toEqual(ballot(7));
  expect([0, 1, 2].map((slot) => itemAt(log, slot))).toEqual([inSlot0, accepted, inSlot2]);
});

/** The leader's function, for promises that report each slot at most once. */
function valuesToPropose(
  promises: readonly (readonly SlotProposal<string>[])[],
  from: number,
  own: readonly ClientCommand<string>[],
): Value<string>[] {
  const reports = promises.flat();
  const values: Value<string>[] = [];
  for (let slot = from; reports.some((report) => report.slot >= slot); slot++)
    values.push(reports.find((report) => report.slot === slot)?.value ?? noOp);
  return [...values, ...own.map((one) => batch(one.client, one.command))];
}

test("a new leader proposes the proposer's value, and then those of the later slots", () => {
  const campaign = {
    slot: 4,
    promises: [{ node: 2, accepted: [{ slot: 6, ballot: ballot(2), value: pumps }] }],
  };

  const values = proposals(campaign, drains, [command(3, "buses")], valuesToPropose);

  expect(values).toEqual([drains, noOp, pumps, batch(3, "buses")]);
});

test("a restarted node replays the chosen values up to the first gap", () => {
  const chosen = withItem(withItem(emptyArray, 0, drains), 2, pumps);

  expect(recovered({ ...memory, highest: ballot(6), chosen }).replay).toEqual([drains]);
});

test("passes the judge", () => assertPasses("#exercise/capstone/capstone.ts", import.meta.url), 120_000);
