import { expect, it } from "vitest";
import { majority, nodes } from "../../../src/protocols/core/index.ts";
import { multiPaxos } from "../../../src/protocols/multi-paxos/index.ts";
import { keyValueStore } from "../../../src/protocols/services/index.ts";

it("gives the sheet of a log a row for each acceptor, and chooses a value by a quorum of votes", () => {
  const { phrases } = multiPaxos({ quorums: majority(nodes(3)), service: keyValueStore });
  const sheet = phrases!.picture!.logSheet!;
  const ballot = { round: 1, node: 0 };
  expect(sheet.voters).toEqual([0, 1, 2]);
  expect(sheet.isChosenBy([0, 2], ballot)).toBe(true);
  expect(sheet.isChosenBy([1], ballot)).toBe(false);
});
