import { describe, expect, it } from "vitest";
import { Executor, type ExecutorOptions } from "../../../src/kernel/host/executor.ts";
import { openHistory } from "../../../src/kernel/host/input-history.ts";
import { defaultOptions } from "../../../src/kernel/language/compile.ts";
import { Stdin } from "../../../src/kernel/host/stdin.ts";
import { newMessage } from "../../../src/kernel/messaging/message.ts";
import { interrupted, type Outcome } from "../../../src/kernel/worker/protocol.ts";

/** Cells that end only when they are stopped, and a compiler that says yes when it is told to. */
function newExecutor() {
  const running = new Map<number, (outcome: Outcome) => void>();
  const cells: ExecutorOptions["cells"] = {
    run: async ({ id }) => new Promise((resolve) => running.set(id, resolve)),
    interrupt: () => {
      for (const end of running.values()) end({ kind: "error", error: interrupted });
    },
    listen: () => undefined,
    stop: async () => undefined,
  };
  const check = Promise.withResolvers<void>();
  const admission = async () => check.promise.then(() => ({}));
  const executor = new Executor({
    cells,
    types: {
      prepare: ({ source }) => ({ source, isTimed: false, answer: "", language: defaultOptions, admission }),
      provision: async () => undefined,
      clear: () => undefined,
    },
    history: openHistory({ PAXOSLAB_KERNEL_HISTORY: "off" }),
    stdin: new Stdin({ session: "s", send: () => true, answer: () => undefined }),
    publish: () => undefined,
    beforeCell: () => undefined,
  });
  return { executor, admit: () => check.resolve() };
}

const cell = () => ({
  identities: [],
  message: newMessage("execute_request", "s", { code: "await new Promise(() => {})" }),
});

describe("Executor.interrupt", () => {
  it.each([...Array(16).keys()])(
    "stops a cell %i microtasks after its type check passes",
    async (promises) => {
      const { executor, admit } = newExecutor();
      const reply = executor.execute(cell(), 0);
      admit();
      for (let i = 0; i < promises; i++) await Promise.resolve();
      executor.interrupt();
      expect(await reply).toMatchObject({ status: "error", ename: "Interrupted" });
    },
  );

  it("stops a cell whose type check never finishes", async () => {
    const { executor } = newExecutor();
    const reply = executor.execute(cell(), 0);
    executor.interrupt();
    expect(await reply).toMatchObject({ status: "error", ename: "Interrupted" });
  });

  it("stops only the cell of the given shell", async () => {
    const { executor, admit } = newExecutor();
    const [first, second] = [executor.execute(cell(), 0), executor.execute(cell(), 1)];
    executor.interrupt(1);
    expect(await second).toMatchObject({ ename: "Interrupted" });
    admit();
    expect(await Promise.race([first, new Promise((resolve) => setImmediate(resolve, "runs"))])).toBe("runs");
  });
});
