import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { createRandom, type Random } from "../../../src/protocols/core/index.ts";
import {
  checkLinearizability,
  keyValueMap,
  type Call,
  type KeyValueOperation,
  type KeyValueResult,
} from "../../../src/protocols/properties/index.ts";
import { MaelstromNetwork } from "./maelstrom-network.ts";

const random = createRandom(7);
// The learner's own parts: here, the reference solutions.
const network = new MaelstromNetwork(3, [join(import.meta.dirname, "../../../solutions")], random);
beforeAll(() => network.begin());
afterAll(() => network.end());

const ask = (type: string, more: object): ReturnType<typeof network.ask> =>
  network.ask("c1", "n1", { type, ...more }, 30_000);

describe("a node in Maelstrom's network", () => {
  it("reads, writes, and compares and sets, with Maelstrom's error codes", async () => {
    expect(await ask("read", { key: "ward" })).toMatchObject({ type: "error", code: 20 });
    expect(await ask("cas", { key: "ward", from: 1, to: 2 })).toMatchObject({ type: "error", code: 20 });
    expect(await ask("write", { key: "ward", value: 1 })).toMatchObject({ type: "write_ok" });
    expect(await ask("cas", { key: "ward", from: 3, to: 4 })).toMatchObject({ type: "error", code: 22 });
    expect(await ask("cas", { key: "ward", from: 1, to: { drains: [2] } })).toMatchObject({ type: "cas_ok" });
    expect(await ask("read", { key: "ward" })).toMatchObject({ type: "read_ok", value: { drains: [2] } });
    expect(await ask("txn", { txn: [] })).toMatchObject({ type: "error", code: 10 });
    expect(await ask("read", {})).toMatchObject({ type: "error", code: 12 });
  });

  it("stays linearizable while a node is cut off", async () => {
    const history: Call<KeyValueOperation, KeyValueResult>[] = [];
    const work = async (client: string, node: string, random: Random): Promise<void> => {
      for (let nth = 0; nth < 25; nth++) await call(client, node, random, history);
    };
    network.cut = ["n3"];
    const clients = ["n1", "n2", "n3", "n1", "n2"].map((node, nth) =>
      work(`c${nth + 2}`, node, random.fork()),
    );
    await expect.poll(() => history.length, { interval: 5 }).toBeGreaterThan(20);
    network.cut = [];
    await Promise.all(clients);
    expect(checkLinearizability(history, keyValueMap).kind).toBe("linearizable");
    expect(history.filter(({ returnedAt }) => returnedAt !== null).length).toBeGreaterThan(60);
  });
});

/** One call of a client. Texts stand for the numbers that Maelstrom's clients use. */
async function call(
  client: string,
  node: string,
  random: Random,
  history: Call<KeyValueOperation, KeyValueResult>[],
): Promise<void> {
  const key = String(random.integer(1, 3));
  const [one, other] = [String(random.integer(0, 4)), String(random.integer(0, 4))];
  const [operation, body] = random.pick<
    readonly [KeyValueOperation, { readonly type: string; readonly [field: string]: string }]
  >([
    [{ kind: "get", key }, { type: "read" }],
    [
      { kind: "put", key, value: one },
      { type: "write", value: one },
    ],
    [
      { kind: "cas", key, expected: one, value: other },
      { type: "cas", from: one, to: other },
    ],
  ]);
  const asked = { client: Number(client.slice(1)), operation, invokedAt: performance.now() };
  const answer = await network.ask(client, node, { ...body, key }, 2_000);
  if (answer === null) return void history.push({ ...asked, returnedAt: null });
  history.push({ ...asked, returnedAt: performance.now(), result: resultIn(operation, answer) });
}

function resultIn({ kind }: KeyValueOperation, answer: Readonly<Record<string, unknown>>): KeyValueResult {
  const isMissing = answer["code"] === 20;
  if (kind === "get" && isMissing) return null;
  if (kind === "cas" && (isMissing || answer["code"] === 22)) return false;
  expect(answer["type"]).toMatch(/_ok$/);
  return kind === "put" ? "ok" : kind === "cas" ? true : (answer["value"] as string);
}
