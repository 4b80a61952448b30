import { once } from "node:events";
import { createServer, request, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { MemberLinks } from "../../../src/cluster/etcd/links.ts";
import { freePorts } from "../../../src/cluster/processes.ts";

/** Members that answer with what they are told, as one stream. */
const members = [0, 1, 2].map(() => createServer((asked, answer) => void asked.pipe(answer)));
let ports: readonly number[] = [];
let links: MemberLinks;

beforeAll(async () => {
  for (const member of members) await once(member.listen(0, "127.0.0.1"), "listening");
  ports = await freePorts(members.length);
  links = new MemberLinks(
    ports,
    members.map((member) => (member.address() as AddressInfo).port),
  );
  await links.listen();
});
afterAll(() => {
  links.close();
  for (const member of members) member.close();
});

/** What a member answers another one, which sends these parts one after the other. */
async function roundTrip(
  from: number,
  to: number,
  ...parts: readonly (string | Promise<string>)[]
): Promise<string> {
  const headers = { "x-peerurls": `http://127.0.0.1:${ports[from]}` };
  const asked = request({ host: "127.0.0.1", port: ports[to], method: "POST", headers });
  const answered = once(asked, "response") as Promise<[IncomingMessage]>;
  for (const part of parts) asked.write(await part);
  asked.end();
  const [answer] = await answered;
  return text(answer);
}

describe("MemberLinks", () => {
  it("delivers all data in order", async () => {
    expect(await roundTrip(0, 1, "prepare ", "accept ", "commit")).toBe("prepare accept commit");
  });

  it("holds back only the traffic that crosses a partition, until it heals", async () => {
    links.faults = [
      { from: 0, cut: [1, 2], delay: 0 },
      { from: 1, cut: [0], delay: 0 },
      { from: 2, cut: [0], delay: 0 },
    ];
    const crossing = roundTrip(0, 1, "late");
    for (const word of ["one", "two", "three"])
      expect(await Promise.race([crossing, roundTrip(1, 2, word)])).toBe(word);
    links.faults = [];
    expect(await crossing).toBe("late");
  });

  it("delays a slow member's traffic without reordering it", async () => {
    links.faults = [{ from: 0, cut: [], delay: 60 }];
    const asked = performance.now();
    const rest = Promise.withResolvers<string>();
    const slow = roundTrip(0, 1, "one ", rest.promise, "three");
    // After a round trip on another link, the first part has reached the proxy. The rest is not delayed.
    expect(await roundTrip(1, 2, "through")).toBe("through");
    links.faults = [];
    rest.resolve("two ");
    expect(await slow).toBe("one two three");
    expect(performance.now() - asked).toBeGreaterThan(55);
  });
});
