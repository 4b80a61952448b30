import { describe, expect, it } from "vitest";
import { byzantineGroup } from "../../../src/protocols/byzantine/index.ts";
import { emptyArray, emptyQueue } from "../../../src/protocols/core/index.ts";
import { pbft, type Message } from "../../../src/protocols/pbft/index.ts";
import { expectIgnored, started } from "../driver.ts";
import { letters, clientCommand } from "../letters.ts";
import {
  checkpoint,
  commit,
  committed,
  newView,
  prepare,
  prePrepare,
  proof,
  request,
  rival,
  snapshot,
  viewChange,
} from "./messages.ts";

const protocol = pbft({
  group: byzantineGroup(4),
  service: letters,
  checkpointEvery: 1,
  logSize: 4,
  window: 1,
});
const replica = (self: number, ...messages: Message<string, string, string>[]) =>
  messages.reduce((node, message) => node.receive(3, message), started(protocol, self));
const second = prePrepare({ sequence: 2, batch: rival.batch });
const stableAt = (sequence: number) => [0, 1, 3].map((from) => checkpoint(from, sequence));

describe("requests", () => {
  it("onRequest relays each timestamp of a client once, and nothing during a view change", () => {
    const node = replica(2, request("a"));
    expectIgnored(node, 3, request("a"));
    expect(node.receive(3, request("a", 1)).sentTo(0)).toEqual([request("a", 1)]);
    expect(node.fire("view change").receive(3, request("b")).sentTo(1)).toEqual([]);
  });

  it("order waits for room in the window, and skips a request that was executed meanwhile", () => {
    const full = replica(0, request("a"), request("b"));
    expect(full.receive(3, committed()).sentTo(1)).toContainEqual(second);
    expect(full.receive(3, committed(second)).receive(3, committed()).state.replica.lastOrdered).toBe(1);
  });

  it("onPrePrepare at the primary does not prepare the primary's own message", () => {
    expectIgnored(replica(0), 3, prePrepare());
  });

  it("step neither stores nor persists a duplicate vote or certificate", () => {
    for (const message of [prepare(1), commit(1), committed(second), viewChange(0)])
      expectIgnored(replica(2, message), 3, message);
  });

  it("onClientRequest sends a new request to the primary, and retries at every replica", () => {
    const execute = { kind: "execute", ...clientCommand("a") } as const;
    const node = replica(3).request(execute);
    expect(node.effects).toMatchObject([{ to: 0, message: request("a") }, { timer: "retry" }]);
    expect(node.request(execute).effects).toEqual([]);
    expect(node.request({ ...execute, sequence: 1 }).sentTo(0)).toEqual([request("a", 1)]);
    expect([node.fire("retry").sentTo(1), node.fire("retry").timers]).toEqual([[request("a")], ["retry"]]);
  });
});

describe("view changes", () => {
  it("startViewChange discards the old primary's queue and assignments", () => {
    const { state } = replica(0, request("a"), request("b"), viewChange(2), viewChange(3));
    expect([state.queue, state.assigned]).toEqual([emptyQueue, emptyArray]);
  });

  it("enterView keeps only view changes for later views, of which each replica's latest counts", () => {
    const later = viewChange(0, { view: 2 });
    const node = replica(2, viewChange(0), later, viewChange(3), newView());
    expect(node.state.replica.viewChanges).toEqual([later]);
  });

  it("enterView frees a sequence number that the new view does not carry over", () => {
    const { state } = replica(2, request("b"), second, prepare(1, second), newView());
    expect([state.replica.log, state.queue]).toEqual([replica(2, newView()).state.replica.log, emptyQueue]);
  });

  it("sendNewViewIfPrimary lists each view change once, in the order of the replicas", () => {
    const node = replica(1, request("a"), viewChange(3), viewChange(0));
    expect(node.sentTo(2)[1]).toMatchObject({ viewChanges: [0, 1, 3].map((from) => viewChange(from)) });
    expect(node.sentTo(1)).toEqual([]);
  });

  it("isAwaited does not count view changes for an earlier view", () => {
    expect(replica(2, viewChange(0), viewChange(3)).fire("view change").timers).toEqual([]);
  });

  it("execute resets the view-change backoff for a request, but not for an empty batch", () => {
    const node = replica(2, request("a")).fire("view change");
    expect(node.receive(3, committed(prePrepare({ batch: [] }))).state.attempts).toBe(1);
    expect(node.receive(3, committed()).state.attempts).toBe(0);
  });
});

describe("catching up", () => {
  const transfer = { kind: "state", snapshot, proof } as const;

  it("withStable keeps the snapshots from the stable checkpoint onwards, and later checkpoint messages", () => {
    const executed = [committed(), committed(second), committed(prePrepare({ sequence: 3 }))];
    expect(replica(2, ...executed, checkpoint(0, 4), checkpoint(1, 3), ...proof).state.replica).toMatchObject(
      {
        snapshots: [{ sequence: 2 }, { sequence: 3 }],
        checkpoints: [checkpoint(1, 3), { replica: 2 }, checkpoint(0, 4)],
      },
    );
  });

  it("onStateTransfer keeps the snapshot for other replicas, unless a later checkpoint is stable", () => {
    expect(replica(2, transfer).state.replica.snapshots).toEqual([snapshot]);
    expect(replica(2, ...stableAt(3), transfer).state.replica.snapshots).toEqual([]);
  });

  it("onStateTransfer stops waiting for the requests that the snapshot has executed", () => {
    const { current, checkpoints } = replica(1, committed()).state.replica;
    const proof = [0, 1, 3].map((from) => checkpoint(from, 1, checkpoints[0]!.digest));
    const node = replica(2, request("a"))
      .fire("view change")
      .receive(1, { kind: "state", snapshot: current, proof });
    expect(node.state).toMatchObject({ pending: emptyArray, attempts: 0 });
  });

  it("onTimer sends a status unless the replica has made progress in an active view and is not lagging", () => {
    const stuck = replica(2, request("b"));
    const moving = stuck.receive(3, committed());
    expect(moving.fire("status").effects).toMatchObject([{ timer: "status" }]);
    for (const node of [stuck, moving.fire("view change"), moving.receive(3, checkpoint(3, 9))])
      expect(node.fire("status").sentTo(0)[0]?.kind).toBe("status");
  });

  it("restart reports the restored state without persisting it again", () => {
    expect(replica(2, committed()).restart().effects[0]).toMatchObject({ decision: { state: "a" } });
  });
});
