import { expect, it } from "vitest";
import { sharedWireKernel } from "./wire-client.ts";
import type { Message } from "../../../src/kernel/client/index.ts";
import { newGate } from "../../support/gate.ts";

const kernel = sharedWireKernel();

async function newSubshell(): Promise<string> {
  const { reply } = await kernel.client.ask("control", "create_subshell_request");
  expect(reply).toEqual({ status: "ok", subshell_id: expect.any(String) as unknown });
  return String(reply?.["subshell_id"]);
}

async function subshells(): Promise<readonly unknown[]> {
  const { reply } = await kernel.client.ask("control", "list_subshell_request");
  return reply?.["subshell_id"] as readonly unknown[];
}

const deleteSubshell = async (id: unknown) =>
  (await kernel.client.ask("control", "delete_subshell_request", { subshell_id: id })).reply;

it("subshells are offered, created, listed and deleted", async () => {
  const { client } = kernel;
  const { reply } = await client.ask("shell", "kernel_info_request");
  expect(reply?.["supported_features"]).toContain("kernel subshells");
  expect(await subshells()).toEqual([]);
  const [one, two] = [await newSubshell(), await newSubshell()];
  expect(await subshells()).toEqual([one, two]);
  expect(await deleteSubshell(one)).toEqual({ status: "ok" });
  expect(await subshells()).toEqual([two]);
  await deleteSubshell(two);
  expect(await subshells()).toEqual([]);
});

it("a request for an unknown subshell gets an error reply", async () => {
  const { client } = kernel;
  const gone = await newSubshell();
  await deleteSubshell(gone);
  const complaint = { status: "error", evalue: `There is no subshell with the id "${gone}".` };
  for (const type of ["execute_request", "is_complete_request", "kernel_info_request"]) {
    const { reply, states } = await client.ask("shell", type, { code: "1" }, { subshell_id: gone });
    expect(reply).toMatchObject(complaint);
    expect(states).toEqual(["busy", "idle"]);
  }
  for (const type of ["delete_subshell_request", "interrupt_request"]) {
    expect((await client.ask("control", type, { subshell_id: gone })).reply).toMatchObject(complaint);
  }
  expect((await client.ask("control", "delete_subshell_request")).reply).toMatchObject({ status: "error" });
});

it("a cell of a subshell runs while one of the main shell awaits, on the same variables", async () => {
  const { client } = kernel;
  const subshell = await newSubshell();
  await client.execute("let count = 1; const { promise, resolve } = Promise.withResolvers<string>()");
  const waiting = await client.start("console.log('waits'); await promise");
  await client.until(() => client.about(waiting).text === "waits\n");
  const other = await client.execute("count += 1; resolve('freed'); count", { subshell_id: subshell });
  expect(other.result).toBe("2");
  const { result, messages } = await client.conversation(waiting);
  expect(result).toBe("'freed'");
  expect(messages.every(({ message }) => message.parent_header["subshell_id"] === null)).toBe(true);
  expect(other.messages.every(({ message }) => message.parent_header["subshell_id"] === subshell)).toBe(true);
  expect((await client.execute("count")).result).toBe("2");
});

it("output from cells in different shells is kept apart", async () => {
  const { client } = kernel;
  const shells = [undefined, await newSubshell(), await newSubshell()];
  const requests = await Promise.all(
    shells.map(async (shell, index) =>
      client.start(
        `for (let i = 0; i < 20; i++) { console.log(${index}); await new Promise((r) => setTimeout(r, 1)) }`,
        shell,
      ),
    ),
  );
  const texts = await Promise.all(requests.map(async (request) => (await client.conversation(request)).text));
  expect(texts).toEqual(["0\n".repeat(20), "1\n".repeat(20), "2\n".repeat(20)]);
});

it("an error aborts the queue of its own shell only", async () => {
  const { client } = kernel;
  const subshell = await newSubshell();
  const [failing, other] = [newGate(), newGate()];
  const requests = [
    await client.start(`${failing.wait} throw new Error("stop")`),
    await client.start("1"),
    await client.start(other.wait, subshell),
    await client.start("2", subshell),
  ];
  // Requests arrive in order, so the queued cell of the main shell is there when the subshell's cell has begun.
  await client.untilBegun(requests[2]!);
  failing.open();
  await client.replyTo(requests[0]!);
  other.open();
  const replies = await Promise.all(requests.map(async (request) => client.replyTo(request)));
  expect(replies.map((reply) => reply?.["status"])).toEqual(["error", "error", "ok", "ok"]);
  expect(replies[1]).toMatchObject({ ename: "NotRun", execution_count: null });
});

const forever = "await new Promise(() => {})";
const expectInterrupted = async (cell: Message): Promise<void> =>
  expect(await kernel.client.replyTo(cell)).toMatchObject({ ename: "Interrupted" });

it("interrupt_request stops the given subshell, or all shells if none is given", async () => {
  const { client } = kernel;
  const [one, two] = [await newSubshell(), await newSubshell()];
  const [main, first, second] = [
    await client.start(forever),
    await client.start(forever, one),
    await client.start(`${forever}; 1`, two),
  ];
  await client.untilBegun(second);
  await client.ask("control", "interrupt_request", { subshell_id: one });
  await expectInterrupted(first);
  expect(client.about(main).reply).toBeUndefined();
  expect(client.about(second).reply).toBeUndefined();
  const third = await client.start("while (true) {}", one);
  // The interrupt may overtake this cell.
  await client.ask("control", "interrupt_request", { sent_before: [third.header.msg_id] });
  for (const request of [main, second, third]) await expectInterrupted(request);
  expect((await client.execute("1 + 1")).result).toBe("2");
  expect((await client.execute("1 + 2", { subshell_id: two })).result).toBe("3");
});

it("deleting a subshell stops its cell, aborts those that wait, and leaves the others alone", async () => {
  const { client } = kernel;
  const subshell = await newSubshell();
  const gate = newGate();
  const other = await client.start(`${gate.wait} "unharmed"`);
  const running = await client.start(forever, subshell);
  // Control may overtake shell: the cell must be there before its subshell goes.
  await client.untilBegun(running);
  const queued = await client.start("1", subshell);
  await deleteSubshell(subshell);
  expect(await subshells()).not.toContain(subshell);
  await expectInterrupted(running);
  gate.open();
  expect(await client.replyTo(queued)).toMatchObject({
    ename: "NotRun",
    evalue: "The cell did not run: its subshell was deleted.",
  });
  expect((await client.conversation(other)).result).toBe("'unharmed'");
});

it("when the cell process exits, the running cells of all shells fail", async () => {
  const { client } = kernel;
  const subshell = await newSubshell();
  const waiting = await client.start(forever, subshell);
  await client.untilBegun(waiting);
  const { reply } = await client.execute("process.exit(3)");
  expect(reply).toMatchObject({ ename: "ProcessExit" });
  expect(await client.replyTo(waiting)).toMatchObject({ ename: "ProcessExit" });
  expect((await client.execute("6 * 7", { subshell_id: subshell })).result).toBe("42");
});

it("31 subshells can run at once, and a 32nd is refused", async () => {
  const { client } = kernel;
  for (const id of await subshells()) await deleteSubshell(id);
  const ids = await Promise.all(Array.from({ length: 31 }, async () => newSubshell()));
  const { reply } = await client.ask("control", "create_subshell_request");
  expect(reply).toMatchObject({
    evalue: "There are 31 subshells already; delete one before creating another.",
  });
  const requests = await Promise.all(ids.map(async (id) => client.start(forever, id)));
  await client.until(() => requests.every((request) => client.about(request).states.includes("busy")));
  await client.ask("control", "interrupt_request");
  for (const request of requests) await expectInterrupted(request);
  await deleteSubshell(ids[0]);
  expect((await client.execute("1", { subshell_id: await newSubshell() })).result).toBe("1");
});
