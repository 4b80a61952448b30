import { vi, onTestFinished } from "vitest";
import { changeFile, changeFolder } from "../../../src/lab/client/in-browser/storage.ts";

/** Gives a test the part of a browser in which the page keeps things. */
export function openBrowserStorage(): void {
  const methods = {
    getItem(this: Record<string, string>, key: string) {
      return Object.hasOwn(this, key) ? this[key] : null;
    },
    setItem(this: Record<string, string>, key: string, text: string) {
      this[key] = text;
    },
    removeItem(this: Record<string, string>, key: string) {
      delete this[key];
    },
  };
  vi.stubGlobal("localStorage", Object.create(methods));
}

/** A browser that blocks cookies, without any work yet: the page's database is in memory then. */
export async function blockBrowserStorage(): Promise<void> {
  vi.stubGlobal("localStorage", null);

  onTestFinished(() => void vi.unstubAllGlobals());
  await changeFolder((all) => ({
    write: Object.fromEntries([...all.keys()].map((path) => [path, null])),
    result: null,
  }));
}

export const storeFile = async (path: string, text: string): Promise<null> =>
  changeFile(path, () => ({ write: { [path]: text }, result: null }));

/** The texts of all files, by path. */
export const storedFiles = async (): Promise<object> =>
  changeFolder((all) => ({ write: {}, result: Object.fromEntries(all) }));
