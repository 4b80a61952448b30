import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { always } from "../support/always.ts";
import {
  decode,
  encode,
  WireError,
  sign,
  DigestHistory,
  newMessage,
} from "../../src/kernel/messaging/message.ts";
import { parseConnection } from "../../src/kernel/messaging/connection.ts";

const key = "a shared secret";
const session = "s";
const anyContent = fc.dictionary(fc.string(), fc.jsonValue());

describe("decode", () => {
  it("inverts encode, including identities and buffers", async () => {
    await always(
      fc.property(
        anyContent,
        fc.array(fc.uint8Array()),
        fc.array(fc.uint8Array({ maxLength: 8 })),
        (content, buffers, identities) => {
          const message = { ...newMessage("comm_msg", session, content), buffers };
          const frames = encode(message, key, identities).map((frame) => Buffer.from(frame));
          const envelope = decode(frames, key);
          expect(envelope.message.header).toEqual(message.header);
          expect(JSON.stringify(envelope.message.content)).toBe(JSON.stringify(content));
          expect(envelope.message.buffers.map((bytes) => [...bytes])).toEqual(
            buffers.map((bytes) => [...bytes]),
          );
          expect(envelope.identities).toHaveLength(identities.length);
        },
      ),
    );
  });

  it("rejects a message in which any signed bit is flipped", async () => {
    await always(
      fc.property(anyContent, fc.nat(), fc.nat(7), (content, where, bit) => {
        const frames = encode(newMessage("execute_request", session, content), key).map((frame) =>
          Buffer.from(frame),
        );
        const [, ...signed] = frames;
        const length = signed.reduce((sum, frame) => sum + frame.length, 0);
        flipBit(signed, where % length, bit);
        expect(() => decode(frames, key)).toThrow(WireError);
      }),
    );
  });

  it("rejects a message with a missing frame, or signed with another key", () => {
    const frames = encode(newMessage("execute_request", session, { code: "1" }), key);
    for (let left = 0; left < frames.length; left += 1) {
      expect(() => decode(frames.slice(0, left), key)).toThrow(WireError);
    }
    expect(() => decode(frames, "another key")).toThrow("The signature does not match.");
  });

  it("rejects a message whose content is not a JSON object", () => {
    for (const content of ["[1]", "null", "{", "1"]) {
      const unsigned = ["<IDS|MSG>", "", `{"msg_id":"1","msg_type":"x"}`, "{}", "{}", content];
      expect(() =>
        decode(
          unsigned.map((frame) => Buffer.from(frame)),
          "",
        ),
      ).toThrow(WireError);
    }
  });

  it.each([
    ["bytes that are not UTF-8", Buffer.from([0x7b, 0x22, 0xff, 0x22, 0x3a, 0x31, 0x7d])],
    ["no msg_id", `{"msg_type":"x"}`],
    ["a msg_type that is not a string", `{"msg_id":"1","msg_type":["x"]}`],
    ["deeply nested arrays", `{"msg_id":"1","msg_type":"x","tower":${"[".repeat(1e5)}${"]".repeat(1e5)}}`],
  ])("rejects a correctly signed message whose header has %s", (_, header) => {
    const dictionaries = [header, "{}", "{}", "{}"].map((text) => Buffer.from(text));
    const signature = Buffer.from(sign(dictionaries, key));
    expect(() => decode([Buffer.from("<IDS|MSG>"), signature, ...dictionaries], key)).toThrow(WireError);
  });
});

describe("replay protection", () => {
  const frames = encode(newMessage("execute_request", session, { code: "1" }), key);

  it("decode rejects a replayed message, even with another identity or other buffers", () => {
    const seen = new DigestHistory();
    decode(frames, key, seen);
    for (const again of [frames, [Buffer.from("me"), ...frames], [...frames, Buffer.from("buffer")]]) {
      expect(() => decode(again, key, seen)).toThrow("The same message was received before.");
    }
  });

  it("decode records only valid signatures, so that forgeries cannot fill the history", () => {
    const seen = new DigestHistory();
    expect(() => decode(frames, "another key", seen)).toThrow("The signature does not match.");
    expect(decode(frames, key, seen).message.content).toEqual({ code: "1" });
  });

  it("decode accepts a repeated message if there is no signing key", () => {
    const unsigned = encode(newMessage("execute_request", session, { code: "1" }), "");
    const seen = new DigestHistory();
    for (let time = 0; time < 2; time += 1) expect(decode(unsigned, "", seen).message.content).toBeDefined();
  });

  it("DigestHistory evicts the oldest digest when it is full", () => {
    const seen = new DigestHistory(2);
    const add = (digest: string): boolean => seen.add(Buffer.from(digest));
    expect(["a", "b", "a", "c", "b", "a"].map(add)).toEqual([true, true, false, true, false, true]);
  });
});

describe("parseConnection", () => {
  const good = {
    transport: "tcp",
    ip: "127.0.0.1",
    key: "k",
    signature_scheme: "hmac-sha256",
    shell_port: 1,
    control_port: 2,
    iopub_port: 3,
    stdin_port: 4,
    hb_port: 5,
  };

  const changed = (fields: object): string => JSON.stringify({ ...good, ...fields });

  it("accepts a complete connection file", () => {
    expect(parseConnection(JSON.stringify(good), "c.json")).toEqual(good);
  });

  it.each([
    ["not json", "it is not valid JSON"],
    ["7", "it is not a JSON object"],
    ["[]", "it is not a JSON object"],
    [changed({ key: undefined }), 'the "key" field is missing'],
    [changed({ ip: undefined }), 'the "ip" field is missing'],
    [changed({ transport: "udp" }), 'transport must be "tcp" or "ipc", not "udp"'],
    [changed({ hb_port: 70_000 }), "hb_port must be a port number, not 70000"],
    [changed({ hb_port: "5" }), 'hb_port must be a port number, not "5"'],
    [changed({ hb_port: undefined }), "hb_port must be a port number, but is missing"],
    [changed({ signature_scheme: "hmac-md5" }), 'signature_scheme must be "hmac-sha256", not "hmac-md5"'],
  ])("rejects an invalid file with its name and the reason: %s", (text, why) => {
    expect(() => parseConnection(text, "c.json")).toThrow(`Cannot use the connection file c.json: ${why}.`);
  });
});

function flipBit(frames: readonly Buffer[], offset: number, bit: number): void {
  let at = offset;
  for (const frame of frames) {
    const byte = frame[at];
    if (byte !== undefined) {
      frame[at] = byte ^ (1 << bit);
      return;
    }
    at -= frame.length;
  }
}
