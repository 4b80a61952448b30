import { number, object, safeParse, unknown, type GenericSchema, type InferOutput } from "valibot";

/**
 * A wrapper for `localStorage`, whose quota is a few million characters. When it is full, undo history is evicted to
 * make room for edits and results that the host has not saved yet.
 */

const undoPrefix = "paxoslab:undo:";
/** The maximum size of stored undo history, in characters: per entry and in total. */
const undoLimits = { inOne: 100_000, inAll: 1_500_000 } as const;

/** Stores a string, evicting all undo history if necessary. @returns whether it was stored. */
export function storeString(key: string, text: string): boolean {
  if (tryToStore(key, text)) return true;
  for (const name of undoKeys()) removeStored(name);
  return tryToStore(key, text);
}

/** Stores a value as JSON. @returns whether it was stored. */
export const storeJson = (key: string, value: unknown): boolean => storeString(key, JSON.stringify(value));

/** Reads JSON from `localStorage`. Returns null if storage is unavailable, or if the value is missing or invalid. */
export function loadJson<T>(key: string, schema: GenericSchema<unknown, T>): T | null {
  try {
    const found = safeParse(schema, JSON.parse(localStorage.getItem(key) ?? "null"));
    return found.success ? found.output : null;
  } catch {
    return null;
  }
}

/** The fields of a stored JSON object. It has none if it is damaged. */
export function fieldsIn(json: string): Readonly<Record<string, unknown>> {
  try {
    return { ...(JSON.parse(json) as object) };
  } catch {
    return {};
  }
}

/** Reads a string from `localStorage`. Returns null if it is missing or storage is unavailable. */
export function loadString(key: string): string | null {
  try {
    return localStorage.getItem(key);
  } catch {
    return null;
  }
}

export function removeStored(key: string): void {
  try {
    localStorage.removeItem(key);
  } catch {
    // Storage is unavailable, so there is nothing to remove.
  }
}

const undoSchema = object({
  /** When the entry was stored, in milliseconds since the epoch. */
  at: number(),
  state: unknown(),
});

type StoredUndo = InferOutput<typeof undoSchema>;

/** The stored undo history for an id, such as that of a cell's editor, or null if there is none. */
export const loadUndo = (id: string): unknown => loadJson(undoPrefix + id, undoSchema)?.state ?? null;

/** Stores undo history under an id, evicting the oldest entries if the total exceeds the limit. */
export function storeUndo(id: string, state: object): void {
  const text = JSON.stringify({ at: Date.now(), state } satisfies StoredUndo);
  const isStored = text.length <= undoLimits.inOne && tryToStore(undoPrefix + id, text);
  if (!isStored) removeStored(undoPrefix + id);
  const names = undoKeys();
  let size = names.reduce((sum, name) => sum + sizeOf(name), 0);
  if (size <= undoLimits.inAll) return;
  for (const name of names.toSorted((one, other) => storedAt(one) - storedAt(other))) {
    if (size <= undoLimits.inAll) return;
    size -= sizeOf(name);
    removeStored(name);
  }
}

const undoKeys = (): readonly string[] => storedKeys(undoPrefix);

/** The keys that start with this prefix. There are none if storage is unavailable. */
export function storedKeys(prefix: string): readonly string[] {
  try {
    return Object.keys(localStorage).filter((name) => name.startsWith(prefix));
  } catch {
    return [];
  }
}

const sizeOf = (name: string): number => localStorage.getItem(name)?.length ?? 0;

const storedAt = (name: string): number => loadJson(name, undoSchema)?.at ?? 0;

function tryToStore(key: string, text: string): boolean {
  try {
    localStorage.setItem(key, text);
    return true;
  } catch {
    // The quota is exceeded, or storage is unavailable.
    return false;
  }
}
