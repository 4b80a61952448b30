import { expect, test } from "vitest";
import { compare } from "../../../src/experiments/compare/index.ts";
import { Process, type NodeId } from "../../../src/protocols/core/index.ts";

class SaveFirst extends Process<SaveFirst, { value: string }> {
  static durable = ["value"] as const;
  value = "";
  onPropose({ value }: { value: string }) {
    this.value = value;
    this.ask();
  }
  ask() {
    this.save();
    this.send((this.id + 1) % this.n, "ping", {});
  }
  onPing(_: object, from: NodeId) {
    this.send(from, "pong");
  }
  onPong() {
    this.decide({ value: this.value });
  }
}

class SendFirst extends SaveFirst {
  override ask() {
    this.send((this.id + 1) % this.n, "ping", {});
    this.save();
  }
}

test("a message that is sent before a write travels during it, and the reply waits for its end", async () => {
  const { rows } = await compare([SaveFirst, SendFirst], {
    delay: 1,
    disk: 30,
    plot: ["wait", "messages", "writes"],
  });
  expect(rows.map(({ wait, messages, writes }) => [Math.round(wait!), messages, writes])).toEqual([
    [34, 4, 1],
    [32, 4, 1],
  ]);
});
