import { beforeEach, expect, onTestFinished, test } from "vitest";
import { pull, push, type Remote } from "../../../../src/lab/shared/storage/sync.ts";
import { Room } from "../../../../src/workshop/room.ts";
import { databasePath, RoomStore } from "../../../../src/workshop/store.ts";
import { folderOfTest } from "../../../support/folders.ts";
import { workOf } from "./memory-files.ts";

const path = "exercises/lease/lease.ts";
type Device = ReturnType<typeof workOf>;
let remote: Remote;
let laptop: Device;
let phone: Device;

async function sync(...devices: readonly Device[]): Promise<void> {
  for (const { store } of devices) {
    await pull(store, remote, "key");
    await push(store, remote, "key");
  }
}
const otherVersion = async ({ store }: Device) => store.peek(path, (change) => change.otherVersion(path));

beforeEach(async () => {
  const store = new RoomStore(databasePath(folderOfTest()));
  onTestFinished(() => store.close());
  const room = new Room(
    store,
    { room: "", address: () => "", plan: null, exercises: new Map(), questions: new Map() },
    () => 0,
  );
  const asha = room.participantWith((await room.join("Asha")).key)!;
  remote = {
    read: async () => room.work(asha),
    write: async (files, bases) => room.changeWork(asha, files, bases),
  };
  [laptop, phone] = [workOf({ [path]: "first" }), workOf()];
  await sync(laptop, phone);
});

test("an edit on one device reaches the other, without a backup or a question", async () => {
  phone.texts.set(path, "second");
  await sync(phone, laptop);
  expect(laptop.visible()).toEqual({ [path]: "second" });
});

test("if both devices have changed a text, each keeps its own until the learner has chosen", async () => {
  laptop.texts.set(path, "the laptop's");
  phone.texts.set(path, "the phone's");
  await sync(laptop, phone, laptop);
  expect([laptop.texts.get(path), phone.texts.get(path)]).toEqual(["the laptop's", "the phone's"]);
  const { id, text } = (await otherVersion(phone))!;
  expect(text).toBe("the laptop's");

  await phone.store.change(path, (change) => change.settle(path, id));
  await sync(phone, laptop);
  expect([laptop.texts.get(path), laptop.texts.get("exercises/lease/lease.attempt-1.ts")]).toEqual([
    "the phone's",
    "the laptop's",
  ]);
});

test("a device whose reply was lost does not take its own text for another's", async () => {
  const losesReply: Remote = {
    ...remote,
    write: async (...sent) => remote.write(...sent).then(async () => Promise.reject(new Error("lost"))),
  };
  laptop.texts.set(path, "second");
  await expect(push(laptop.store, losesReply, "key")).rejects.toThrow("lost");
  laptop.texts.set(path, "third");
  await sync(laptop, phone);
  expect([laptop.visible(), phone.visible()]).toEqual([{ [path]: "third" }, { [path]: "third" }]);
});
