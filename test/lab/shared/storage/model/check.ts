import { mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import * as fc from "fast-check";
import { onTestFinished, vi } from "vitest";
import { Room } from "../../../../../src/workshop/room.ts";
import { databasePath, RoomStore } from "../../../../../src/workshop/store.ts";
import { moreExamples } from "../../../../support/always.ts";
import { folderOfTest } from "../../../../support/folders.ts";
import { browserIn, labIn } from "./devices.ts";
import { Model, runs } from "./model.ts";

/** Checks the model on seeded random runs. */
export async function checkRuns(count: number, seed: number): Promise<void> {
  const parent = folderOfTest();
  const store = new RoomStore(databasePath(parent));
  const room = new Room(
    store,
    { room: "", address: () => "", plan: null, exercises: new Map(), questions: new Map() },
    () => 0,
  );
  openPage();
  onTestFinished(() => store.close());
  let names = 0;
  const property = fc.property(runs, async ({ subject, steps }) => {
    const folder = mkdtempSync(join(parent, "run-"));
    const { key } = await room.join(`Learner ${++names}`);
    await new Model(subject).run(steps, async (index, faults) =>
      index === 0 ? labIn(folder, faults) : browserIn(room, key, faults),
    );
    rmSync(folder, { recursive: true });
  });
  await fc.assert(property, {
    seed,
    numRuns: count * Number(process.env[moreExamples] ?? 1),
  });
}

/** The model decides when a tab saves or hears of another, so timers and broadcasts do nothing by themselves. */
function openPage(): void {
  const ignore = () => undefined;
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  for (const name of ["addEventListener", "removeEventListener", "requestAnimationFrame"])
    vi.stubGlobal(name, ignore);
  vi.stubGlobal("document", { addEventListener: ignore });
  vi.stubGlobal(
    "BroadcastChannel",
    class {
      addEventListener = ignore;
      postMessage = ignore;
      close = ignore;
    },
  );
  onTestFinished(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });
}
