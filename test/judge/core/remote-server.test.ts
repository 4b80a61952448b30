import { expect, test } from "vitest";
import { projectPort, type ProjectCalls } from "../../../src/judge/exercises/project/port.ts";
import { RemoteServer } from "../../../src/judge/exercises/project/remote-server.ts";
import { nodes, type Protocol, type ProtocolTypes } from "../../../src/protocols/core/index.ts";

/** Returns a function that takes this step on the other side of the border. */
function remotely(step: Protocol<ProtocolTypes>["step"]) {
  const module = { server: () => ({ name: "server", initial: () => null, step }) };
  const { calls } = projectPort("kv-server");
  const remote = new RemoteServer(
    { step: (cluster, json) => calls.step(module, cluster, json) } as ProjectCalls,
    1,
  );
  const protocol = remote.server({ servers: 1, snapshotEvery: 1 });
  return (state: unknown) => protocol.step(state, { kind: "timer", timer: "tick" }, { self: 0, now: 0 });
}

test("successive remote steps share their unchanged objects", () => {
  const step = remotely((log) => ({
    state: [...(log as object[]), {}],
    effects: [{ kind: "persist", value: [1] }],
  }));
  const entry = { term: 1 };
  const [first, second] = [step([entry]), step([])];
  expect((first.state as object[])[0]).toBe(entry);
  expect(second.effects[0]).toBe(first.effects[0]);
});

test.each([
  ["{}", "[]"],
  ['{"a":1,"b":1}', '{"b":1,"a":1}'],
  ['{"a":{}}', '{"__proto__":{}}'],
  ["[[1,2]]", "[[1]]"],
])("a remote step can change its state from %s to %s", (before, after) => {
  const step = remotely(() => ({ state: JSON.parse(after), effects: [] }));
  expect(JSON.stringify(step(JSON.parse(before)).state)).toBe(after);
});

test("a remote step may write a long log once for each entry", () => {
  const effects = nodes(300).map(
    (length) => ({ kind: "persist", value: "entry".repeat(25 * length) }) as const,
  );
  expect(remotely((state) => ({ state, effects }))(null).effects).toEqual(effects.slice(-1));
});
