import { expect, it } from "vitest";
import { majority, nodes } from "../../../src/protocols/core/index.ts";
import { multiPaxos } from "../../../src/protocols/multi-paxos/index.ts";
import { wardLedger } from "../../../src/protocols/services/index.ts";

it("draws an empty log as two empty slots", () => {
  const { phrases } = multiPaxos({ quorums: majority(nodes(3)), service: wardLedger });
  expect(phrases!.picture!.disk(null, 0, String)["log"]).toEqual({
    log: [null, null],
    firstIndex: 0,
    isZeroBased: true,
  });
});
