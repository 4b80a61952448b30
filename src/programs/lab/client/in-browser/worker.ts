import "./kernel/disposal-globals.ts";
import { Buffer } from "buffer/";

/**
 * The one script of all workers of the page, so that the course's modules are there once. The worker's name says which part
 * it plays. Each part loads when it is needed.
 */
const parts: Readonly<Record<string, () => Promise<{ readonly receive: (data: never) => void }>>> = {
  knobs: async () => import("./knobs.ts"),
  cells: async () => import("./kernel/cells.ts"),
  judge: async () => import("./judge.ts"),
  types: async () => import("./types/types.ts"),
};

// The kernel's code, and cells, expect it to be there.
Object.assign(globalThis, { Buffer });

const part = parts[self.name]?.();

// What arrives while the part is being loaded waits for it, in order.
self.onmessage = async ({ data }: MessageEvent<unknown>) => (await part)?.receive(data as never);
part?.catch((error: unknown) => reportError(error));
