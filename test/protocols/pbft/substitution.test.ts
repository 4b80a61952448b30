// A faulty replica is not bound by the types, and can put a correctly signed message where another kind belongs.
import { expect, it } from "vitest";
import { byzantineGroup, signatures } from "../../../src/protocols/byzantine/index.ts";
import { pbft } from "../../../src/protocols/pbft/index.ts";
import { expectIgnored, started } from "../driver.ts";
import { letters } from "../letters.ts";
import { committed, prepare, prePrepare, reply, request, viewChange } from "./messages.ts";

const backup = () => started(pbft({ group: byzantineGroup(4), service: letters }), 2);
const prepares = [1, 2, 3].map((from) => prepare(from)) as never[];

it("provesCommitted does not take prepares for commits", () => {
  expectIgnored(backup(), 3, committed(prePrepare(), prepares));
});

it("provesStable does not take prepares for checkpoints", () => {
  expectIgnored(backup(), 3, viewChange(3, { stable: 1, checkpoints: prepares }));
});

it("isValidPrePrepare does not take a replica's message for a client's request", () => {
  expectIgnored(backup(), 0, prePrepare({ batch: [reply(0, "a") as never] }));
});

it("onRequest needs the client's signature, even if the request names a replica", () => {
  const { seal: _, ...content } = { ...request("a"), replica: 3 };
  const relayed = (author: string) =>
    backup()
      .receive(3, { ...content, seal: signatures.seal(author, content) })
      .sentTo(0).length;
  expect(["replica 3", "client 0"].map(relayed)).toEqual([0, 1]);
});
