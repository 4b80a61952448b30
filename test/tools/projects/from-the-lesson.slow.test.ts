import { expect, test } from "vitest";
import { listingIn } from "../../course/listings/lessons.ts";
import { judge } from "./judge.ts";
import { serverIn } from "./solutions/index.ts";

/** What the task of `replicated-store` leaves to a student who begins with the two listings, except for snapshots. */
const store = `
class Store extends Ledger {
  data = new Map();

  onCall({ sequence, operation }, client) {
    this.onCommand({ value: { client, sequence, operation } });
  }

  execute({ client, sequence, operation: { kind, key, value } }) {
    if (sequence > (this.sessions.get(client)?.sequence ?? 0)) {
      if (kind !== "get") this.data.set(key, kind === "put" ? value : (this.data.get(key) ?? "") + value);
      this.sessions.set(client, { sequence, answer: kind === "get" ? (this.data.get(key) ?? null) : "ok" });
    }
    const session = this.sessions.get(client);
    if (this.role === "leader" && session.sequence === sequence)
      this.send(client, "reply", { sequence, result: session.answer });
    return null;
  }
}

export const server = ({ servers }) => protocolOf(Store, servers);
`;

test("a store that is built on the listings of lessons 05 and 05b lacks only snapshots", () => {
  const text = [
    'import { milliseconds, protocolOf } from "paxoslab/core";',
    listingIn("05-multi-paxos"),
    listingIn("05b-multi-paxos-in-code").replaceAll(/^import .*/gm, ""),
    store,
  ].join("\n");
  expect(judge("replicated-store", serverIn(text), { steps: 5_000 }).failed?.stage).toBe(
    "keeps its storage bounded",
  );
}, 300_000);
