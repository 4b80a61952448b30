import { appendFileSync, copyFileSync, readFileSync, truncateSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { Journal, JournalFull } from "../../src/cluster/node/journal.ts";
import { folderOfSuite } from "../support/folders.ts";

const folder = folderOfSuite();

/** A journal, and a promise of its next sync, stall or error. */
function open(name: string): { journal: Journal; next: () => Promise<unknown> } {
  let tell: (told: unknown) => void = () => {};
  const journal = new Journal(join(folder, name), {
    onSynced: (n) => tell(n),
    onError: (error) => tell(error),
    onStalled: () => tell("stalled"),
  });
  return { journal, next: () => new Promise((resolve) => (tell = resolve)) };
}

/** Recovers from a copy, called NAME2. The earlier journal still has its file open, so Windows could not replace that one. */
function valueAfterRestart(name: string): unknown {
  copyFileSync(join(folder, name), join(folder, `${name}2`));
  return open(`${name}2`).journal.value;
}

describe("the journal of a node", () => {
  it("recovers the last value after a restart, and makes several writes durable with one sync", async () => {
    const { journal, next } = open("a");
    expect(journal.value).toBeNull();
    for (const promised of [1, 2, 3]) journal.write({ promised, log: ["drains"] });
    expect(journal.synced).toBe(0);
    expect(await next()).toBe(3);
    journal.write({ promised: 4, log: ["drains"] });
    await next();
    expect(valueAfterRestart("a")).toEqual({ promised: 4, log: ["drains"] });
  });

  it("drops a record that was cut off, or is damaged", async () => {
    const { journal, next } = open("b");
    journal.write({ promised: 1 });
    await next();
    const whole = readFileSync(join(folder, "b")).length;
    journal.write({ promised: 2 });
    await next();
    truncateSync(join(folder, "b"), readFileSync(join(folder, "b")).length - 1);
    expect(valueAfterRestart("b")).toEqual({ promised: 1 });
    expect(whole).toBeGreaterThan(0);
    appendFileSync(join(folder, "b2"), Buffer.from([0, 0, 0, 2, 1, 2, 3, 4, 0x31, 0x32]));
    expect(valueAfterRestart("b2")).toEqual({ promised: 1 });
  });

  it("does not report a write as synced when the disk stalls", async () => {
    const { journal, next } = open("d");
    journal.write(1);
    await next();
    journal.fault = "stalls";
    const stalled = next();
    journal.write(2);
    expect(await stalled).toBe("stalled");
    expect([journal.writes, journal.synced]).toEqual([2, 1]);
    expect(valueAfterRestart("d")).toBe(1);
  });

  it("fails with JournalFull on a full disk and keeps the last synced value", async () => {
    const { journal, next } = open("c");
    journal.write(1);
    await next();
    journal.fault = "is full";
    journal.write(2);
    expect(await next()).toBeInstanceOf(JournalFull);
    expect(journal.synced).toBe(1);
    expect(valueAfterRestart("c")).toBe(1);
  });
});
