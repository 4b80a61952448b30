import { PassThrough } from "node:stream";
import { array, assert, nat, property, string } from "fast-check";
import { beforeEach, describe, expect, it } from "vitest";
import { JsonRpcConnection, JsonRpcError } from "../../../src/kernel/service/json-rpc.ts";

let input: PassThrough;
let output: PassThrough;
let problems: unknown[];
let connection: JsonRpcConnection;

beforeEach(() => {
  input = new PassThrough();
  output = new PassThrough();
  problems = [];
  connection = new JsonRpcConnection({ input, output, onBroken: (error) => problems.push(error) });
});

function framed(message: object): Buffer {
  const text = JSON.stringify({ jsonrpc: "2.0", ...message });
  return Buffer.from(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
}

it("JsonRpcConnection writes a request at once, together with buffered notifications", () => {
  connection.notify("changed", { text: "é" });
  expect(output.read()).toBe(null);
  void connection.request("check", {});
  expect(String(output.read())).toBe(
    framed({ method: "changed", params: { text: "é" } }).toString() +
      framed({ id: 1, method: "check", params: {} }).toString(),
  );
});

it("JsonRpcConnection flushes a lone notification by the next turn of the event loop", async () => {
  connection.notify("changed", {});
  await new Promise(setImmediate);
  expect(output.read()).toEqual(framed({ method: "changed", params: {} }));
});

it("JsonRpcConnection matches responses to requests, in any chunking and order", async () => {
  await assert(
    property(array(string({ unit: "grapheme" }), { minLength: 1 }), nat(), async (texts, cut) => {
      const input = new PassThrough();
      const connection = new JsonRpcConnection({
        input,
        output,
        onBroken: (error) => problems.push(error),
      });
      const answers = texts.map(async () => connection.request("echo", {}));
      const bytes = Buffer.concat(
        texts.map((result, index) => framed({ id: index + 1, result })).toReversed(),
      );
      const place = cut % bytes.length;
      input.write(bytes.subarray(0, place));
      await new Promise(setImmediate);
      input.write(bytes.subarray(place));
      expect(await Promise.all(answers)).toEqual(texts);
    }),
    { seed: 1998 },
  );
  expect(problems).toEqual([]);
});

it("JsonRpcConnection rejects a request that gets an error response", async () => {
  const answer = connection.request("fail", {});
  input.write(framed({ id: 1, error: { code: -32_603, message: "It cannot be done." } }));
  await expect(answer).rejects.toThrow(new JsonRpcError("It cannot be done."));
});

it("JsonRpcConnection replies to a request from the server with null", async () => {
  input.write(framed({ id: "7", method: "workspace/configuration", params: {} }));
  await new Promise(setImmediate);
  expect(output.read()).toEqual(framed({ id: "7", result: null }));
});

describe("JsonRpcConnection", () => {
  it("rejects pending and later requests once it is closed", async () => {
    const answer = connection.request("check", {});
    connection.close(new Error("gone"));
    await expect(answer).rejects.toThrow("gone");
    await expect(connection.request("check", {})).rejects.toThrow("gone");
  });

  it("reports input without a Content-Length header", async () => {
    input.write("Hello!\r\n\r\n");
    await new Promise(setImmediate);
    expect(problems).toEqual([new Error("A JSON-RPC message has no Content-Length header.")]);
  });
});
