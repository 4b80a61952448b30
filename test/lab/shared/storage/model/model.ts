/**
 * A learner with a lab and with two browsers in a room, each with two tabs. Every line that they type is unique, so the model
 * only has to remember which lines the product has called saved or safe. It checks that:
 *
 * - such a line is always stored on its device, unless the learner has erased it;
 * - an export has all such lines of its device;
 * - an import or a sync removes no line from the current version, unless the learner has given it up somewhere;
 * - once all faults have ended, each device can export every such line, and each in the room also those of the other.
 */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import * as fc from "fast-check";
import { expect, vi } from "vitest";
import { noFaults, type Faults } from "./course.ts";

export type Subject = "solution" | "lesson" | "notebook";

export interface Tab {
  text(): string;
  type(line: string, where: number): void;
  erase(line: string): void;
  save(): Promise<void>;
  refresh(): Promise<void>;
  reset(): Promise<void>;
  /** Goes back to an earlier attempt, if the file is a solution that has one. */
  restore(pick: number): Promise<void>;
  isSaved(): boolean;
  /** Whether the page says that its unsaved changes are safe in the browser. */
  isSafe(): boolean;
  hasChoice(): boolean;
  choose(choice: "mine" | "other"): Promise<void>;
}

export interface Device {
  open(subject: Subject): Promise<Tab>;
  /** The text of the stored version. */
  current(subject: Subject): Promise<string>;
  /** The contents of all its files. */
  stored(): Promise<string>;
  export(): Promise<string>;
  import(file: string): Promise<void>;
  update(): void;
  fileOf?(subject: Subject): string;
  push?(): Promise<void>;
  pull?(): Promise<void>;
}

const subjects = ["solution", "lesson", "notebook"] as const;

const weights = {
  type: 8,
  save: 4,
  erase: 1,
  refresh: 2,
  choose: 3,
  reset: 1,
  restore: 1,
  crash: 3,
  update: 1,
  export: 2,
  import: 2,
  push: 7,
  pull: 3,
  "open in an editor": 1,
  "save in the editor": 2,
  "delete the file": 1,
  fail: 2,
  heal: 3,
};

type Action = keyof typeof weights;

export interface Step {
  readonly action: Action;
  readonly device: number;
  readonly tab: number;
  /** Chooses among the action's variants. */
  readonly pick: number;
}

const actions = Object.keys(weights) as readonly Action[];

/** A run has one subject and mostly few devices, since faults need several steps on the same file. */
export const runs = fc.record({
  subject: fc.constantFrom(...subjects),
  steps: fc.constantFrom([0], [1, 2], [0, 1, 2]).chain((devices) => {
    const action = fc.oneof(...actions.map((one) => ({ arbitrary: fc.constant(one), weight: weights[one] })));
    const step = fc.record({ action, device: fc.constantFrom(...devices), tab: fc.nat(1), pick: fc.nat(11) });
    return fc.array(step, { maxLength: 60, size: "max" });
  }),
});

const linesIn = (text: string): readonly string[] => text.match(/\/\/ line \d+;/g) ?? [];

class Place {
  readonly faults: Faults = noFaults();
  readonly localStorage = localStorageWith(this.faults);
  readonly tabs: (Tab | undefined)[] = [];
  /** The lines that were called saved or safe here. */
  readonly promised = new Set<string>();
  device!: Device;
  buffer: string | null = null;
}

export class Model {
  readonly #subject: Subject;
  readonly #places = [new Place(), new Place(), new Place()];
  readonly #exports: string[] = [];
  readonly #erased = new Set<string>();
  /** The lines that the learner has chosen against, reset or overwritten, which may therefore be only in a backup. */
  readonly #givenUp = new Set<string>();
  readonly #fromEditor = new Set<string>();
  #count = 0;

  constructor(subject: Subject) {
    this.#subject = subject;
  }

  /** @param start makes the lab for index 0, and a browser in the room otherwise. */
  async run(
    steps: readonly Step[],
    start: (index: number, faults: Faults) => Promise<Device>,
  ): Promise<void> {
    for (const [index, place] of this.#places.entries()) place.device = await start(index, place.faults);
    for (const step of steps) {
      const place = this.#enter(this.#places[step.device]!);
      await this.#take(step, place);
      for (const tab of place.tabs)
        if (tab && (tab.isSaved() || tab.isSafe()))
          for (const line of linesIn(tab.text())) place.promised.add(line);
      this.#expectIn(
        (await place.device.stored()) + Object.values(place.localStorage).join(),
        place,
        "stored",
      );
    }
    await this.#finish();
  }

  #enter(place: Place): Place {
    vi.clearAllTimers();
    vi.stubGlobal("localStorage", place.localStorage);
    return place;
  }

  #expectIn(text: string, { promised }: Place, what: string): void {
    const lost = promised.difference(this.#erased).difference(new Set(linesIn(text)));
    expect([...lost], `lines that are not ${what}`).toEqual([]);
  }

  async #take(step: Step, place: Place): Promise<void> {
    const { action, pick } = step;
    const { device, faults } = place;
    if (action === "crash") place.tabs[step.tab] = undefined;
    else if (action === "update") device.update();
    else if (action === "heal") Object.assign(faults, noFaults());
    else if (action === "fail") Object.assign(faults, failures[pick % failures.length]);
    else if (action === "export") await this.#export(place);
    else if (action === "import") await this.#receive(place, async () => this.#import(device, pick));
    else if (action === "push" || action === "pull")
      await this.#receive(place, async () => device[action]?.());
    else if (/editor|file/.test(action)) this.#useFile(action, place);
    else await this.#useTab(step, place);
  }

  async #useTab({ action, tab: index, pick }: Step, place: Place): Promise<void> {
    const tab = (place.tabs[index] ??= await orFault(place.device.open(this.#subject), place));
    if (!tab) return;
    const lines = linesIn(tab.text());
    const line = lines[pick % lines.length];
    if (action === "type") tab.type(this.#newLine(), pick);
    // Most typing is saved at once, so that runs get as far as conflicts between devices.
    if (action === "type" && pick < 7) await tab.save();
    if (action === "erase" && line !== undefined) {
      this.#erased.add(line);
      tab.erase(line);
    }
    if (action === "save" || action === "refresh") await orFault(tab[action](), place);
    const replace = {
      reset: async () => tab.reset(),
      restore: async () => tab.restore(pick),
      ...(tab.hasChoice() && { choose: async () => tab.choose(pick % 2 === 0 ? "mine" : "other") }),
    }[action as string];
    if (replace) {
      const seen = lines.join() + (await place.device.stored());
      await orFault(replace(), place);
      this.#giveUp(seen, tab.text());
    }
    // Long enough for the draft, but not for an automatic save.
    vi.advanceTimersByTime(200);
  }

  #useFile(action: Action, place: Place): void {
    const file = place.device.fileOf?.(this.#subject);
    if (file === undefined || !existsSync(file)) return;
    const text = readFileSync(file, "utf8");
    if (action === "open in an editor") place.buffer = text;
    else if (action === "delete the file" && this.#subject !== "notebook") {
      // What the editor itself has saved, the learner has now deleted on purpose.
      for (const line of linesIn(text)) if (this.#fromEditor.has(line)) this.#erased.add(line);
      rmSync(file);
      this.#giveUp(text, "");
    } else if (action === "save in the editor" && place.buffer !== null) {
      const line = this.#newLine();
      this.#fromEditor.add(line);
      place.buffer = this.#subject === "solution" ? `${place.buffer}${line}\n` : withLine(place.buffer, line);
      writeFileSync(file, place.buffer);
      place.promised.add(line);
      this.#giveUp(text, place.buffer);
    }
  }

  async #export(place: Place): Promise<void> {
    const file = await orFault(place.device.export(), place);
    if (file === undefined) return;
    this.#expectIn(file, place, "exported");
    this.#exports.push(file);
  }

  async #import(device: Device, pick: number): Promise<void> {
    const file = this.#exports[pick % this.#exports.length];
    if (file !== undefined) await device.import(file);
  }

  async #receive(place: Place, receive: () => Promise<unknown>): Promise<void> {
    const before = new Set(linesIn(await place.device.current(this.#subject)));
    await orFault(receive(), place);
    const after = new Set(linesIn(await place.device.current(this.#subject)));
    const displaced = before.difference(after).difference(this.#givenUp).difference(this.#erased);
    expect([...displaced], "lines that were displaced unasked").toEqual([]);
  }

  /** Ends all faults, and has the learner come back to each device. */
  async #finish(): Promise<void> {
    for (const place of this.#places) {
      Object.assign(this.#enter(place).faults, noFaults());
      const tab = await place.device.open(this.#subject);
      await tab.save();
      for (let choices = 0; tab.hasChoice(); choices++) {
        expect(choices, "questions").toBeLessThan(60);
        await tab.choose("mine");
      }
    }
    const inRoom = this.#places.slice(1);
    for (const place of [...inRoom, ...inRoom, ...inRoom]) {
      await this.#enter(place).device.pull!();
      await place.device.push!();
    }
    for (const place of this.#places) {
      // What is left in the browser's storage must not count.
      vi.stubGlobal("localStorage", localStorageWith(place.faults));
      const file = await place.device.export();
      for (const other of inRoom.includes(place) ? inRoom : [place])
        this.#expectIn(file, other, "found in the end");
    }
  }

  #newLine(): string {
    return `// line ${++this.#count};`;
  }

  #giveUp(seen: string, kept: string): void {
    for (const line of linesIn(seen)) if (!kept.includes(line)) this.#givenUp.add(line);
  }
}

const failures: readonly Partial<Faults>[] = [
  { network: "down" },
  { network: "loses replies" },
  { isLocalStorageFull: true },
  { network: "down", isLocalStorageFull: true },
  ...[0, 0, 1, 2, 3].map((writesLeft) => ({ writesLeft })),
];

/** An operation may fail only while the device has a fault. */
async function orFault<T>(work: Promise<T>, { faults }: Place): Promise<T | undefined> {
  return work.catch((error: unknown) => {
    if (faults.network === "up" && faults.writesLeft === Infinity) throw error;
    return undefined;
  });
}

function withLine(notebook: string, line: string): string {
  const parsed = JSON.parse(notebook);
  parsed.cells[0].source = `${[parsed.cells[0].source].flat().join("")}\n${line}`;
  return JSON.stringify(parsed);
}

function localStorageWith(faults: Faults): Record<string, string> {
  return Object.create({
    getItem(this: Record<string, string>, key: string) {
      return Object.hasOwn(this, key) ? this[key] : null;
    },
    setItem(this: Record<string, string>, key: string, text: string) {
      if (faults.isLocalStorageFull) throw new DOMException("full", "QuotaExceededError");
      this[key] = text;
    },
    removeItem(this: Record<string, string>, key: string) {
      delete this[key];
    },
  });
}
