import { expect, it } from "vitest";
import type { JsonObject, Message } from "../../../src/kernel/client/index.ts";
import { newMessage } from "../../../src/kernel/messaging/message.ts";
import { sharedSession } from "./session.ts";

const session = sharedSession();
const { run, resultOf, errorOf } = session;

/** A page's end of the comms, and what it has heard of them. */
function page() {
  const { kernel } = session;
  const heard = session.listen();
  return {
    say: (type: string, content: JsonObject, attached: Partial<Message> = {}): string => {
      const message = { ...newMessage(type, "page", content), ...attached };
      kernel.send("shell", message);
      return message.header.msg_id;
    },
    next: async (type: string): Promise<Message> => {
      const index = (): number => heard.findIndex(({ header }) => header.msg_type === type);
      await expect.poll(index, { interval: 5 }).not.toBe(-1);
      return heard.splice(index(), 1)[0]!;
    },
    open: async (): Promise<unknown> => (await session.ask("comm_info_request"))["comms"],
  };
}

it("a comm for a target that nobody has registered is closed", async () => {
  const { say, next, open } = page();
  const id = say("comm_open", { comm_id: "c", target_name: "nobody", data: {} });
  const closed = await next("comm_close");
  expect(closed.content).toEqual({ comm_id: "c", data: {} });
  expect(closed.parent_header.msg_id).toBe(id);
  expect(await open()).toEqual({});
});

it("frontends open comms that cells handle, and output has the comm message as its parent", async () => {
  const { say, next, open } = page();
  await run(`
    comms.register("echo", (comm, data) => {
      comm.send({ hello: data });
      comm.onMessage((data) => { console.log("heard", data); comm.send({ echo: data }); });
      comm.onClose(() => console.log("closed"));
    });`);
  say("comm_open", { comm_id: "c", target_name: "echo", data: 1 });
  expect((await next("comm_msg")).content).toEqual({ comm_id: "c", data: { hello: 1 } });
  expect(await open()).toEqual({ c: { target_name: "echo" } });
  const id = say("comm_msg", { comm_id: "c", data: [2] });
  const echo = await next("comm_msg");
  expect(echo.content).toEqual({ comm_id: "c", data: { echo: [2] } });
  const printed = await next("stream");
  expect(printed.content["text"]).toBe("heard [ 2 ]\n");
  expect([echo, printed].map(({ parent_header: parent }) => parent.msg_id)).toEqual([id, id]);
  say("comm_close", { comm_id: "c", data: {} });
  expect((await next("stream")).content["text"]).toBe("closed\n");
  expect(await open()).toEqual({});
});

it("cells open comms, and close them", async () => {
  const { say, next, open } = page();
  await run(
    `const line = comms.open("widget", { at: 1 }); line.onMessage((data) => line.send(data)); line.id`,
  );
  const opened = (await next("comm_open")).content;
  const id = opened["comm_id"];
  expect(opened).toEqual({ comm_id: id, target_name: "widget", data: { at: 1 } });
  expect(await open()).toEqual({ [String(id)]: { target_name: "widget" } });
  say("comm_msg", { comm_id: id, data: "back" });
  expect((await next("comm_msg")).content).toEqual({ comm_id: id, data: "back" });
  await run("line.close()");
  expect((await next("comm_close")).content).toEqual({ comm_id: id, data: {} });
  expect(await errorOf("line.send(1)")).toMatchInlineSnapshot(`"Error: The comm for "widget" is closed."`);
});

it("metadata and binary buffers go both ways", async () => {
  const { say, next } = page();
  await run(`
    const bytes = comms.open("bytes", {}, { metadata: { from: "cell" }, buffers: [Uint8Array.of(1, 2).subarray(1)] });
    bytes.onMessage((data, { metadata, buffers }) => bytes.close(data, { metadata, buffers }));`);
  const opened = await next("comm_open");
  expect([opened.metadata, opened.buffers.map((buffer) => [...buffer])]).toEqual([{ from: "cell" }, [[2]]]);
  const buffers = [Uint8Array.of(0, 255), new Uint8Array()];
  say("comm_msg", { comm_id: opened.content["comm_id"], data: 1 }, { metadata: { from: "page" }, buffers });
  const closed = await next("comm_close");
  expect(closed).toMatchObject({ metadata: { from: "page" }, content: { data: 1 } });
  expect(closed.buffers.map((buffer) => [...buffer])).toEqual([[0, 255], []]);
});

it("a widget displays itself, and sends its latest state to each frontend", async () => {
  const { say, next } = page();
  const { messages } = await run(`
    const counter = comms.open(
      "jupyter.widget",
      { state: { _model_name: "AnyModel", count: 0, picture: {} }, buffer_paths: [["picture", "pixels"]] },
      { buffers: [Uint8Array.of(7)] },
    );
    counter.onMessage((data: any) => { if (data.method === "update") console.log("count", data.state.count); });
    counter`);
  const { metadata, content } = await next("comm_open");
  expect(metadata).toEqual({ version: "2.1.0" });
  const id = content["comm_id"];
  expect(messages.at(-1)?.content["data"]).toMatchObject({
    "application/vnd.jupyter.widget-view+json": { version_major: 2, version_minor: 0, model_id: id },
  });
  say("comm_msg", { comm_id: id, data: { method: "update", state: { count: 1 }, buffer_paths: [] } });
  expect((await next("comm_msg")).content["data"]).toMatchObject({
    method: "echo_update",
    state: { count: 1 },
  });
  expect((await next("stream")).content["text"]).toBe("count 1\n");
  await run(`counter.send({ method: "update", state: { label: "votes" }, buffer_paths: [] })`);
  await next("comm_msg");
  const asked = say("comm_msg", { comm_id: id, data: { method: "request_state" } });
  const { parent_header: parent, content: whole, buffers } = await next("comm_msg");
  expect(parent.msg_id).toBe(asked);
  expect(whole["data"]).toEqual({
    method: "update",
    state: { _model_name: "AnyModel", count: 1, picture: {}, label: "votes" },
    buffer_paths: [["picture", "pixels"]],
  });
  expect(buffers.map((buffer) => [...buffer])).toEqual([[7]]);
  await run("counter.close()");
});

it("a failing handler is reported and closes its comm; one that hangs is interrupted", async () => {
  const { say, next } = page();
  await run(`
    let kept = 1;
    comms.register("fails", () => { throw new Error("no such thing"); });
    comms.register("hangs", () => { console.log("hanging"); while (true); });`);
  say("comm_open", { comm_id: "f", target_name: "fails", data: {} });
  expect((await next("comm_close")).content["comm_id"]).toBe("f");
  expect((await next("stream")).content["text"]).toContain("no such thing");
  say("comm_open", { comm_id: "h", target_name: "hangs", data: {} });
  expect((await next("stream")).content["text"]).toBe("hanging\n");
  await session.kernel.interrupt();
  expect(await resultOf("kept")).toBe("1");
  say("comm_close", { comm_id: "h", data: {} });
});

it("comms are closed when the cell process dies", async () => {
  const { next, open } = page();
  await run(`comms.open("widget")`);
  const id = (await next("comm_open")).content["comm_id"];
  await run("process.kill(process.pid, 'SIGKILL')");
  expect((await next("comm_close")).content["comm_id"]).toBe(id);
  expect(await open()).toEqual({});
});
