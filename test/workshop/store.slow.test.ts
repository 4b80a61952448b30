import { writeFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { expect, it } from "vitest";
import type { SequencedAction } from "../../src/lab/host/room.ts";
import { RoomStore, databasePath } from "../../src/workshop/store.ts";
import { folderOfTest } from "../support/folders.ts";

it("a damaged room is reported with advice", () => {
  const file = databasePath(folderOfTest());
  writeFileSync(file, "This is not a database. ".repeat(100));
  expect(() => new RoomStore(file)).toThrow(/room\.sqlite cannot be opened: .* Restore it from a backup/);
});

function addEvents(file: string, count: number): void {
  using database = new DatabaseSync(file);
  database.exec(`
    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})
    INSERT INTO events (kind, at, data) SELECT '', 0, '' FROM numbers`);
}

it("a room stops taking reports before it has too many events to be opened", () => {
  const file = databasePath(folderOfTest());
  const report: SequencedAction = { page: "a page", number: 1, deed: { kind: "hand", question: "Why?" } };
  new RoomStore(file).close();
  addEvents(file, 899_999);
  const store = new RoomStore(file);
  expect(store.hasSpaceFor([report])).toBe(true);
  store.append({ kind: "reported", at: 0, participant: 1, report });
  expect(store.hasSpaceFor([report])).toBe(false);
  store.close();

  addEvents(file, 100_001);
  expect(() => new RoomStore(file)).toThrow("it has 1,000,001 events, and the limit is 1,000,000.");
});

it("a failed write is reported as such, even if SQLite has rolled back by itself", () => {
  const file = databasePath(folderOfTest());
  new RoomStore(file).close();
  const database = new DatabaseSync(file);
  // It ends the transaction, as a full disk does.
  database.exec(
    "CREATE TRIGGER full BEFORE INSERT ON work BEGIN SELECT RAISE(ROLLBACK, 'the disk is full'); END",
  );
  database.close();
  const store = new RoomStore(file);
  expect(() => store.transaction(() => store.changeWork(1, { "a.ts": "" }))).toThrow("the disk is full");
  store.close();
});
