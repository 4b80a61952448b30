import { isInScope, WorkStore, type Files } from "../../../../src/lab/shared/storage/store.ts";
import { importWork } from "../../../../src/lab/shared/storage/transfer.ts";
import { workFile } from "../../../../src/lab/shared/storage/work-file.ts";

/** Stands in for IndexedDB, which Node lacks. */
export function filesIn(texts: Map<string, string>): Files {
  const read = (scope: readonly string[]) => new Map([...texts].filter(([path]) => isInScope(path, scope)));
  return {
    isShared: false,
    place: (path) => path,
    isHandedOut: async (_, text) => text === "// the stub\n",
    list: async (prefix) => new Map([...read([`${prefix}*`]).keys()].map((path) => [path, ""])),
    read: async (scope) => read(scope),
    async change(scope, decide) {
      const before = read(scope);
      const { kept, written } = decide(before);
      for (const [path, write] of [...kept, ...written]) {
        if (write === null) texts.delete(path);
        else texts.set(path, typeof write === "string" ? write : before.get(write.copyOf)!);
      }
      return new Map();
    },
  };
}

export function workOf(files: Readonly<Record<string, string>> = {}) {
  const texts = new Map(Object.entries(files));
  const visible = () => Object.fromEntries([...texts].filter(([path]) => !path.startsWith(".")));
  return { store: new WorkStore(filesIn(texts)), texts, visible };
}

/** Imports a work file that says nothing about its history, like those of 0.6.0. */
export async function imported(
  local: Readonly<Record<string, string>>,
  file: Readonly<Record<string, string>>,
) {
  const { store, visible } = workOf(local);
  return { ...(await importWork(store, workFile(new Map(Object.entries(file))))), files: visible() };
}
