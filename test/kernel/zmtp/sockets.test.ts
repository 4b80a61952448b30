import { once } from "node:events";
import { createServer, type AddressInfo } from "node:net";
import { setImmediate } from "node:timers/promises";
import * as fc from "fast-check";
import { expect, it, onTestFinished } from "vitest";
import { Dealer, Request, Router as TheirRouter, Subscriber, XPublisher } from "zeromq";
import {
  encodeMessage,
  readFrames,
  greeting,
  isGreeting,
  type Frame,
} from "../../../src/kernel/zmtp/peer.ts";
import { Connector, Publisher, Router } from "../../../src/kernel/zmtp/sockets.ts";
import { always } from "../../support/always.ts";

async function freeAddress(): Promise<string> {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  await server[Symbol.asyncDispose]();
  return `tcp://127.0.0.1:${port}`;
}

/** Clients with the library that all Jupyter frontends use. */
async function bound(socket: Router | Publisher): Promise<string> {
  const address = await freeAddress();
  await socket.bind(address);
  onTestFinished(async () => socket.close());
  return address;
}

function dealer(address: string, routingId?: string): Dealer {
  const socket = new Dealer({ linger: 0, ...(routingId !== undefined && { routingId }) });
  onTestFinished(() => socket.close());
  socket.connect(address);
  return socket;
}

const texts = (frames: readonly Uint8Array[]): readonly string[] => frames.map(String);

it("Router routes each reply by the client's identity", async () => {
  const router: Router = new Router(([sender, ...frames]) => {
    router.send([sender!, Buffer.from("re:"), ...frames]);
  });
  const address = await bound(router);
  const [asha, bela, nameless] = [dealer(address, "asha"), dealer(address, "bela"), dealer(address)];
  await Promise.all([asha.send("a"), bela.send(["b", "", "c".repeat(70_000)]), nameless.send("d")]);
  expect(texts(await asha.receive())).toEqual(["re:", "a"]);
  expect(texts(await bela.receive())).toEqual(["re:", "b", "", "c".repeat(70_000)]);
  expect(texts(await nameless.receive())).toEqual(["re:", "d"]);
  expect(router.send([Buffer.from("asha"), Buffer.from("more")])).toBe(true);
  expect(texts(await asha.receive())).toEqual(["more"]);
  expect(router.send([Buffer.from("nobody"), Buffer.from("?")])).toBe(false);
});

it("Router sends to the latest connection of a client that has reconnected", async () => {
  const heard: string[] = [];
  const router = new Router(([sender]) => heard.push(String(sender)));
  const address = await bound(router);
  await dealer(address, "asha").send("one");
  await expect.poll(() => heard).toEqual(["asha"]);
  const again = dealer(address, "asha");
  await again.send("two");
  await expect.poll(() => heard).toEqual(["asha", "asha"]);
  router.send([Buffer.from("asha"), Buffer.from("here")]);
  expect(texts(await again.receive())).toEqual(["here"]);
});

it("an echoing Router serves as the heartbeat for a ZeroMQ REQ socket", async () => {
  const heart: Router = new Router((frames) => heart.send(frames));
  const client = new Request({ linger: 0 });
  onTestFinished(() => client.close());
  client.connect(await bound(heart));
  for (const beat of ["one", "two"]) {
    await client.send(beat);
    expect(texts(await client.receive())).toEqual([beat]);
  }
});

it("Publisher matches subscriptions by topic prefix", async () => {
  const topics: string[] = [];
  const publisher = new Publisher((topic) => topics.push(String(topic)));
  const subscriber = new Subscriber({ linger: 0 });
  onTestFinished(() => subscriber.close());
  subscriber.connect(await bound(publisher));
  subscriber.subscribe("st", "err");
  await expect.poll(() => topics.toSorted()).toEqual(["err", "st"]);
  for (const topic of ["status", "display", "error", "s"]) publisher.publish([Buffer.from(topic)]);
  expect([...(await subscriber.receive()), ...(await subscriber.receive())].map(String)).toEqual([
    "status",
    "error",
  ]);
});

it("Publisher delivers deferred messages in order, even if no other message follows", async () => {
  const publisher = new Publisher(() => undefined);
  const subscriber = new Subscriber({ linger: 0 });
  onTestFinished(() => subscriber.close());
  subscriber.connect(await bound(publisher));
  subscriber.subscribe();
  const ready = subscriber.receive();
  const repeating = setInterval(() => publisher.publish([Buffer.from("ready")]), 5);
  await ready;
  clearInterval(repeating);
  publisher.publish([Buffer.from("busy")], true);
  publisher.publish([Buffer.from("result")]);
  publisher.publish([Buffer.from("last")], true);
  const heard: string[] = [];
  while (heard.at(-1) !== "last") heard.push(String((await subscriber.receive())[0]));
  expect(heard.filter((text) => text !== "ready")).toEqual(["busy", "result", "last"]);
});

/** Our client's socket, and the texts of what it has received. */
function connector(address: string, role: ConstructorParameters<typeof Connector>[1]) {
  const heard: (readonly string[])[] = [];
  const socket = new Connector(address, role, (frames) => heard.push(texts(frames)));
  onTestFinished(() => socket.close());
  return { socket, heard };
}

it("our DEALER queues messages until ZeroMQ's router binds, and gets replies by identity", async () => {
  const address = await freeAddress();
  const { socket, heard } = connector(address, { type: "DEALER", id: "āshā" });
  const long = "c".repeat(70_000);
  socket.send([Buffer.from("one"), Buffer.from(long)]);
  socket.send([Buffer.from("two")]);
  const router = new TheirRouter({ linger: 0 });
  onTestFinished(() => router.close());
  await router.bind(address);
  expect(texts(await router.receive())).toEqual(["āshā", "one", long]);
  expect(texts(await router.receive())).toEqual(["āshā", "two"]);
  await router.send(["āshā", "", long]);
  await expect.poll(() => heard).toEqual([["", long]]);
});

it("our subscriber receives all topics from ZeroMQ's publisher", async () => {
  const publisher = new XPublisher({ linger: 0 });
  onTestFinished(() => publisher.close());
  await publisher.bind("tcp://127.0.0.1:*");
  const { heard } = connector(publisher.lastEndpoint!, { type: "SUB" });
  expect(await publisher.receive()).toEqual([Buffer.from([1])]);
  await publisher.send(["status", "busy"]);
  await publisher.send(["stream", "hello"]);
  await expect.poll(() => heard.flat()).toEqual(["status", "busy", "stream", "hello"]);
});

it("our subscriber subscribes again when a publisher comes back", async () => {
  let subscriptions = 0;
  const first = new Publisher(() => (subscriptions += 1));
  const address = await bound(first);
  connector(address, { type: "SUB" });
  await expect.poll(() => subscriptions).toBe(1);
  await first.close();
  const second = new Publisher(() => (subscriptions += 1));
  onTestFinished(async () => second.close());
  await second.bind(address);
  await expect.poll(() => subscriptions).toBe(2);
});

it("a slow subscriber gets a notice instead of outputs, but still gets other messages", async () => {
  const subscribed = Promise.withResolvers<unknown>();
  const publisher = new Publisher(subscribed.resolve);
  const client = new Subscriber({ linger: 0, receiveHighWaterMark: 1 });
  onTestFinished(() => client.close());
  client.connect(await bound(publisher));
  client.subscribe();
  await subscribed.promise;
  const output = Buffer.alloc(8 * 2 ** 20);
  for (let count = 0; count < 40; count++) {
    publisher.publish([Buffer.from("output"), output], false, () => [Buffer.from("missed")]);
    await setImmediate();
  }
  publisher.publish([Buffer.from("idle")]);
  const topics: string[] = [];
  while (topics.at(-1) !== "idle") topics.push(String((await client.receive())[0]));
  expect(topics.length).toBeLessThan(30);
  expect(topics.slice(-3)).toEqual(["output", "missed", "idle"]);
});

function framesIn(chunks: readonly Buffer[], maxBytes = 1_000): readonly Frame[] {
  const frames: Frame[] = [];
  const read = readFrames(maxBytes, (frame) => frames.push(frame));
  for (const chunk of chunks) read(chunk);
  return frames;
}

it("encodeMessage writes a 2-byte header for a short frame and a 9-byte header for a long one", () => {
  expect(Buffer.concat(encodeMessage([Buffer.from("hi"), Buffer.alloc(300)])).subarray(0, 13)).toEqual(
    Buffer.from([1, 2, 0x68, 0x69, 2, 0, 0, 0, 0, 0, 0, 1, 44]),
  );
});

it("ZMTP frames are decoded intact, however the stream is chunked", async () => {
  await always(
    fc.property(
      fc.array(fc.uint8Array({ maxLength: 400 }), { minLength: 1 }),
      fc.integer({ min: 1, max: 500 }),
      (bodies, size) => {
        const stream = Buffer.concat(encodeMessage(bodies));
        const chunks = Array.from({ length: Math.ceil(stream.length / size) }, (_, index) =>
          stream.subarray(index * size, (index + 1) * size),
        );
        const frames = framesIn(chunks);
        expect(frames.map(({ body }) => [...body])).toEqual(bodies.map((body) => [...body]));
        expect(frames.map(({ hasMore }) => hasMore)).toEqual(
          bodies.map((_, index) => index < bodies.length - 1),
        );
      },
    ),
  );
});

it("an oversized ZMTP frame is rejected from its header alone", () => {
  const [header = Buffer.alloc(0)] = encodeMessage([Buffer.alloc(2_000)]);
  expect(() => framesIn([Buffer.from(header)])).toThrowErrorMatchingInlineSnapshot(
    `[RangeError: A frame of 2000 bytes is too large.]`,
  );
});

it("isGreeting accepts every prefix of a valid greeting, and rejects HTTP and CURVE", () => {
  for (let length = 1; length <= greeting.length; length += 1) {
    expect(isGreeting(greeting.subarray(0, length))).toBe(true);
  }
  expect(isGreeting(Buffer.from("GET / HTTP/1.1"))).toBe(false);
  const curve = Buffer.from(greeting);
  curve.write("CURVE", 12);
  expect(isGreeting(curve)).toBe(false);
});
