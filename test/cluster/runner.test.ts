import { expect, test } from "vitest";
import { NodeRunner } from "../../src/cluster/node/runner.ts";
import { createRandom, type Protocol, type ProtocolTypes } from "../../src/protocols/core/index.ts";

/** Takes two steps while the disk is still busy, and then lets it catch up. */
function run(protocol: Protocol<ProtocolTypes>) {
  const [written, sent, errors]: [unknown[], unknown[], unknown[]] = [[], [], []];
  const journal = { writes: 0, synced: 0, write: (value: unknown) => (journal.writes = written.push(value)) };
  const runner = new NodeRunner({
    protocol,
    self: 0,
    journal,
    random: createRandom(1),
    send: (_, message) => sent.push(message),
    answer() {},
    onError: (error) => errors.push(error),
  });
  runner.step({ kind: "start", persisted: null });
  runner.step({ kind: "request", request: "count" });
  runner.onSynced(journal.writes);
  return { written, sent, errors };
}

test("NodeRunner persists and sends a snapshot of each step's data, without undefined fields", () => {
  const { written, sent } = run({
    name: "in place",
    initial: () => ({ count: 0 }),
    step(state) {
      Object.assign(state as object, { count: (state as { count: number }).count + 1, vote: undefined });
      return {
        state,
        effects: [
          { kind: "persist", value: state },
          { kind: "send", to: 1, message: state },
        ],
      };
    },
  });
  expect(written).toStrictEqual([{ count: 1 }, { count: 2 }]);
  expect(sent).toStrictEqual([{ count: 1 }, { count: 2 }]);
});

test("NodeRunner reports an unknown effect", () => {
  const effects = [{ kind: "settimer" } as never];
  const { errors } = run({ name: "typo", initial: () => 0, step: (state) => ({ state, effects }) });
  expect(String(errors[0])).toContain("unknown effect at node 0: settimer");
});
