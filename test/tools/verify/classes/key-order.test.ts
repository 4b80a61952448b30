// A search stores its states and messages with sorted keys, but a class must see its records as JavaScript would show them.
import { expect, test } from "vitest";
import { play } from "../../../../src/engine/sim/index.ts";
import { explorer, withClients } from "../../../../src/engine/check/index.ts";
import { Process, protocolOf } from "../../../../src/protocols/core/index.ts";
import { verify } from "../../../../src/tools/verify/index.ts";

const neverDecides = (forbidden: string) => ({
  name: "never that decision",
  initial: false,
  observe: (seen: boolean, _: number, event: { decision?: unknown }) => seen || event.decision === forbidden,
  violation: (seen: boolean) => (seen ? "it occurred" : null),
});

/** Node 0 collects five keys in any order, and passes the record on to a node that keeps it on disk. */
class Relay extends Process<Relay> {
  static durable = ["kept"] as const;
  own = { keys: {} as Record<string, number> };
  kept: Record<string, number> | null = null;
  onStart() {
    if (this.kept) this.decide(Object.keys(this.kept).join(""));
  }
  onPut({ key }: { key: string }) {
    this.own.keys[key] = 0;
    if (Object.keys(this.own.keys).length === 5) this.send(1, "keep", this.own);
  }
  onKeep({ keys }: { keys: Record<string, number> }) {
    this.kept = keys;
    this.save();
  }
}

const relay = (forbidden: string) =>
  ({
    protocol: protocolOf(Relay, 2),
    nodes: 2,
    requests: ["a", "b", "c", "d", "e"].map((key) => ({ node: 0, request: { kind: "put", key } })),
    crashes: { most: 1, nodes: [1] },
    properties: [neverDecides(forbidden)],
  }) as never;

test("one rare order survives a message and a restart, and its counterexample replays in the simulator", async () => {
  const { outcome, counterexample } = await verify(relay("caebd"));
  expect(outcome.kind).toBe("violated");
  const run = play({ protocol: protocolOf(Relay, 2), nodes: 2, script: counterexample!.script as never });
  expect(run.decisions.map(({ decision }) => decision)).toEqual(["caebd"]);
  expect((await verify(relay("caebz"))).outcome.kind).toBe("held");
});

function finished(search: ReturnType<typeof explorer>) {
  while (search.advance(100));
  const { ended, states, warning } = search.report();
  return { ended, states, warning };
}

test.each([20, 300, 700])("a search that was saved after %d states ends like one that was not", (states) => {
  const first = explorer(relay("caebz"));
  expect(first.advance(states)).toBe(true);
  expect(finished(explorer(relay("caebz"), {}, first.save!()!))).toEqual(finished(explorer(relay("caebz"))));
});

test("a search that 0.6.0 saved, without the orders of keys, resumes where it stopped", () => {
  class Ballots extends Process<Ballots> {
    latest: object | null = null;
    onGo({ round }: { round: number }) {
      this.broadcast("see", { ballot: { round, node: this.id } });
    }
    onSee({ ballot }: { ballot: object }) {
      this.latest = ballot;
    }
  }
  const requests = [1, 2].map((round) => ({ node: round % 2, request: { kind: "go", round } }));
  const model = { protocol: protocolOf(Ballots, 2), nodes: 2, requests } as never;
  const first = explorer(model);
  first.advance(10);
  const { keyOrders: _, orders: __, ...saved } = first.save!()!;
  const resumed = explorer(model, {}, saved);
  expect(resumed.report()).toMatchObject({ states: first.report().states, ended: "unfinished" });
  expect(finished(resumed)).toEqual(finished(explorer(model)));
});

test("JSON.stringify sees a ballot, and a client's operation, with its keys as they were written", async () => {
  class Server extends Process<Server> {
    ballot = { round: 1, node: 0 };
    onCall({ sequence, operation }: { sequence: number; operation: object }, client: number) {
      this.send(0, "answer", { sequence, client, operation, ballot: this.ballot });
    }
    onAnswer(fields: { sequence: number; client: number; operation: object; ballot: object }) {
      const { sequence, client, ...others } = fields;
      this.send(client, "reply", { sequence, result: JSON.stringify(others) });
    }
  }
  const verdictOn = async (forbidden: string) => {
    const clients = withClients(protocolOf(Server, 1), {
      servers: 1,
      clients: { Asha: [{ value: 1, key: "x" }] },
    });
    return (await verify({ ...clients, properties: [neverDecides(forbidden)] } as never)).outcome.kind;
  };
  expect(await verdictOn('{"operation":{"value":1,"key":"x"},"ballot":{"round":1,"node":0}}')).toBe(
    "violated",
  );
  expect(await verdictOn('{"operation":{"key":"x","value":1},"ballot":{"node":0,"round":1}}')).toBe("held");
});
