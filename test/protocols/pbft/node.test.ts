import { describe, expect, it } from "vitest";
import { byzantineGroup, digestOf } from "../../../src/protocols/byzantine/index.ts";
import { emptyArray, itemAt } from "../../../src/protocols/core/index.ts";
import { pbft, type Message } from "../../../src/protocols/pbft/index.ts";
import { expectIgnored, started } from "../driver.ts";
import { letters, clientCommand } from "../letters.ts";
import {
  checkpoint,
  commit,
  committed,
  forged,
  newView,
  prepare,
  prepared,
  prePrepare,
  proof,
  reply,
  request,
  rival,
  snapshot,
  viewChange,
} from "./messages.ts";

const protocol = pbft({ group: byzantineGroup(4), service: letters, checkpointEvery: 2, logSize: 2 });

/** Replica `self` after these messages. The signature names the author, so it does not matter who delivers them. */
const replica = (self: number, ...messages: Message<string, string, string>[]) =>
  messages.reduce((node, message) => node.receive(3, message), started(protocol, self));
const backup = (...messages: Message<string, string, string>[]) => replica(2, ...messages);

describe("the normal case", () => {
  it("onRequest orders each genuine request once, up to the high watermark", () => {
    const primary = replica(0, request("a"));
    const second = primary.restart().receive(3, request("b"));
    expect(primary.sentTo(1)).toEqual([prePrepare()]);
    expect(second.sentTo(1)).toEqual([prePrepare({ sequence: 2, batch: rival.batch })]);
    expect(second.receive(3, request("c")).sentTo(1)).toEqual([]);
    for (const message of [request("a"), forged(request("b"))]) expectIgnored(primary, 3, message);
  });

  it("onRequest at a backup relays a new request, and repeats the reply to an executed one", () => {
    expect(backup(request("a")).sentTo(0)).toEqual([request("a")]);
    expect(backup(committed(), request("a")).sentTo(3)).toEqual([reply(2, "a")]);
  });

  it("onPrePrepare prepares one batch per sequence number, even across a crash", () => {
    expect(backup(prePrepare()).sentTo(0)).toEqual([prepare(2)]);
    for (const second of [prePrepare(), rival]) expectIgnored(backup(prePrepare()).restart(), 0, second);
  });

  it.each([
    ["a forged signature", forged(prePrepare())],
    ["a backup's signature", prePrepare({ replica: 1 })],
    ["a wrong digest", prePrepare({ digest: rival.digest })],
    ["a forged request", prePrepare({ batch: [request("a"), forged(request("b"))] })],
    ["an empty batch", prePrepare({ batch: [] })],
    ["another view", prePrepare({ view: 1 })],
    ["a number at the low watermark", prePrepare({ sequence: 0 })],
    ["a number above the high watermark", prePrepare({ sequence: 3 })],
  ])("onPrePrepare rejects %s", (_, message) => {
    expect(backup(message).state.replica.log).toEqual(emptyArray);
  });

  it("onVote commits after matching prepares from 2f backups", () => {
    expect(backup(prePrepare(), prepare(1)).sentTo(0)).toEqual([commit(2)]);
    const laterView = prepare(3, prePrepare({ view: 1 }));
    for (const bad of [prepare(0), prepare(2), prepare(1, rival), forged(prepare(1)), laterView])
      expect(backup(prePrepare(), bad).sentTo(0)).toEqual([]);
  });

  it("onVote executes a prepared batch after 2f + 1 matching commits", () => {
    const node = backup(prePrepare(), prepare(1), commit(0));
    expect(node.receive(1, commit(1)).sentTo(3)).toEqual([reply(2, "a")]);
    for (const bad of [commit(0), commit(1, rival), forged(commit(1))])
      expect(node.receive(1, bad).decisions).toEqual([]);
    expect(backup(prePrepare(), ...committed().commits).decisions).toEqual([]);
  });

  it("executeReady keeps only matching commits as proof, and stops waiting for the request", () => {
    const { state } = backup(request("a"), prePrepare(), prepare(1), commit(0, rival), commit(1), commit(3));
    expect(itemAt(state.replica.log, 1)?.committed?.commits).toEqual([commit(1), commit(2), commit(3)]);
    expect(state.pending).toEqual(emptyArray);
  });

  it("reply does not answer a request with the result of the client's next one", () => {
    expectIgnored(backup(committed(prePrepare({ batch: [request("a", 1)] }))), 3, request("a"));
  });

  it("step stores nothing above the high watermark, and asks for what it has missed", () => {
    const beyond = prePrepare({ sequence: 3 });
    expectIgnored(backup(), 3, committed(beyond));
    expectIgnored(backup(beyond), 3, checkpoint(3, 4));
    for (const ahead of [beyond, checkpoint(3, 4), prePrepare({ view: 1 })])
      expect(backup(ahead).fire("status").sentTo(0)).toMatchObject([{ kind: "status" }]);
  });

  it("onCommitted rejects a certificate with a repeated, forged or unrelated message", () => {
    const unrelated = [rival, prePrepare({ view: 1 }), prePrepare({ sequence: 2 })].map((other) =>
      commit(3, other),
    );
    for (const bad of [commit(1), forged(commit(3)), ...unrelated])
      expectIgnored(backup(), 3, committed(prePrepare(), [commit(0), commit(1), bad]));
    expectIgnored(backup(), 3, committed(forged(prePrepare())));
  });

  it("onReply answers the client once, after f + 1 matching replies", () => {
    const node = replica(3)
      .request({ kind: "execute", ...clientCommand("a") })
      .receive(0, reply(0, "a"));
    for (const bad of [reply(0, "a"), reply(1, "b"), reply(1, "a", 1), forged(reply(1, "a"))])
      expect(node.receive(1, bad).decisions).toEqual([]);
    const answered = node.receive(1, reply(1, "a"));
    expect(answered.decisions).toMatchObject([{ kind: "answered", result: "a" }]);
    expectIgnored(answered, 2, reply(2, "a"));
  });
});

describe("checkpoints", () => {
  const badProofs = [checkpoint(1), forged(checkpoint(3)), checkpoint(3, 1), checkpoint(3, 2, "other")].map(
    (bad) => proof.with(2, bad),
  );

  it("executeReady executes in order, and announces a checkpoint at each interval", () => {
    const node = backup(committed(prePrepare({ sequence: 2, batch: rival.batch })), committed());
    const { current, snapshots } = node.state.replica;
    expect(snapshots).toMatchObject([{ sequence: 2, state: "ab" }]);
    expect(node.sentTo(0)).toEqual([checkpoint(2, 2, digestOf(current))]);
  });

  it("onCheckpoint discards the log only after 2f + 1 matching checkpoints", () => {
    const { stable, log, checkpoints } = backup(prePrepare({ sequence: 2 }), ...proof).state.replica;
    expect([stable, log, checkpoints]).toEqual([{ sequence: 2, proof }, emptyArray, []]);
    for (const bad of badProofs) expect(backup(...bad).state.replica.stable.sequence).toBe(0);
  });

  it("withStable keeps the entries above the checkpoint, and never moves back", () => {
    const node = backup(prePrepare({ sequence: 2 }), ...[0, 1, 3].map((from) => checkpoint(from, 1)));
    expectIgnored(node, 0, prePrepare({ sequence: 2, batch: rival.batch }));
    expect(node.receive(1, newView()).state.replica).toMatchObject({
      stable: { sequence: 1 },
      log: emptyArray,
    });
  });

  it("onStateTransfer installs only a newer snapshot that a stable checkpoint proves", () => {
    const transfer = { kind: "state", snapshot, proof } as const;
    expect(backup(transfer).decisions).toEqual([{ kind: "restored", sequence: 2, state: "ab" }]);
    expectIgnored(backup(transfer), 3, transfer);
    expectIgnored(backup(), 3, { ...transfer, snapshot: { ...snapshot, state: "ba" } });
    for (const bad of badProofs) expectIgnored(backup(), 3, { ...transfer, proof: bad });
  });
});

describe("view changes", () => {
  const { viewChanges } = newView();
  const reporting = (...certificates: ReturnType<typeof prepared>[]) =>
    viewChange(3, { prepared: certificates });
  const ordering = (change: Parameters<typeof prePrepare>[0]) =>
    newView({ prePrepares: [prePrepare({ view: 1, ...change })] });

  it("startViewChange reports what is prepared, and takes no pre-prepare until the new view", () => {
    const node = backup(prePrepare({ sequence: 2 }), prePrepare(), prepare(1, rival), prepare(3)).fire(
      "view change",
    );
    expect(node.sentTo(1)).toEqual([viewChange(2, { prepared: [prepared()] })]);
    expectIgnored(backup().fire("view change"), 1, prePrepare({ view: 1 }));
  });

  it("onViewChange joins the lowest of the later views that f + 1 replicas ask for", () => {
    expect(backup(viewChange(0), viewChange(0, { view: 2 })).state.replica.view).toBe(0);
    expect(
      backup(viewChange(0, { view: 2 }), reporting(prepared(prePrepare({ sequence: 2 })))).sentTo(1),
    ).toEqual([viewChange(2)]);
    expectIgnored(backup(viewChange(0, { view: 2 })), 0, viewChange(0));
  });

  it.each([
    ["a forged signature", forged(viewChange(3))],
    ["an unproved checkpoint", viewChange(3, { stable: 2 })],
    ["two certificates for one number", reporting(prepared(), prepared(rival))],
    ["a certificate at its checkpoint", reporting(prepared(prePrepare({ sequence: 0 })))],
    ["a certificate above its log", reporting(prepared(), prepared(prePrepare({ sequence: 3 })))],
    ["a certificate from the new view", reporting(prepared(prePrepare({ view: 1 })))],
    ["a forged pre-prepare", reporting(prepared(forged(prePrepare())))],
    ["a forged prepare", reporting({ ...prepared(), prepares: [prepare(2), forged(prepare(3))] })],
    ["the primary's prepare", reporting({ ...prepared(), prepares: [prepare(0), prepare(2)] })],
  ])("onViewChange rejects %s", (_, message) => expectIgnored(backup(), 3, message));

  it("sendNewViewIfPrimary waits for 2f + 1 view changes, and orders new requests after prepared ones", () => {
    const node = replica(1, viewChanges[0]!).fire("view change").receive(3, request("b"));
    expect(node.receive(2, viewChange(2, { view: 2 })).sentTo(2)).toEqual([]);
    expect(node.receive(3, viewChange(3)).sentTo(2)).toEqual([
      newView(),
      prePrepare({ view: 1, sequence: 2, batch: rival.batch }),
    ]);
  });

  it.each([
    ["a forged signature", forged(newView())],
    ["a backup's signature", newView({ replica: 3 })],
    ["too few view changes", newView({ viewChanges: viewChanges.slice(0, 2) })],
    ["a repeated view change", newView({ viewChanges: [...viewChanges, viewChange(3)] })],
    ["a forged view change", newView({ viewChanges: viewChanges.with(2, forged(viewChange(3))) })],
    ["another view's view change", newView({ viewChanges: viewChanges.with(2, viewChange(3, { view: 2 })) })],
    ["a dropped batch", newView({ prePrepares: [] })],
    ["a forged pre-prepare", newView({ prePrepares: [forged(prePrepare({ view: 1 }))] })],
    ["a replaced batch", ordering({ batch: rival.batch, digest: prePrepare().digest })],
    ["a replaced digest", ordering({ digest: rival.digest })],
    ["a moved batch", ordering({ sequence: 2 })],
    ["another view's pre-prepare", ordering({ view: 0 })],
    ["a backup's pre-prepare", ordering({ replica: 3 })],
  ])("onNewView rejects %s", (_, message) => expectIgnored(backup(), 1, message));

  it("enterView drops the old view's votes, keeps its certificates, and enters a view only once", () => {
    const order = prePrepare({ view: 1 });
    const node = backup(prePrepare(), prepare(3), newView());
    expect(node.sentTo(0)).toEqual([prepare(2, order)]);
    expect(node.receive(3, prepare(3, order)).sentTo(0)).toEqual([commit(2, order)]);
    const later = node.fire("view change");
    expect(later.sentTo(0)).toEqual([viewChange(2, { view: 2, prepared: [prepared()] })]);
    for (const late of [newView(), viewChange(3)]) for (const at of [node, later]) expectIgnored(at, 1, late);
  });

  it("onViewChange at a backup waits for the primary, with a timer from the (2f + 1)-th view change", () => {
    const two = backup(viewChange(0)).fire("view change");
    expect(two.timers).not.toContain("view change");
    const three = two.receive(3, viewChange(3));
    expect([three.sentTo(0), three.timers]).toEqual([[], ["view change"]]);
  });

  it("onNewView ends a backup's view change, even if nothing was prepared", () => {
    const empty = newView({ viewChanges: viewChanges.with(0, viewChange(0)), prePrepares: [] });
    expect(backup(request("a")).fire("view change").receive(1, empty).sentTo(1)).toEqual([request("a")]);
  });
});
