import "./kernel/disposal-globals.ts";
import { Buffer } from "buffer/";

/**
 * The entry point of all the page's workers, which share one script so that the course's modules are bundled only once.
 * A worker's name selects its role, whose code is loaded on demand.
 */
const roles: Readonly<Record<string, () => Promise<{ readonly receive: (data: never) => void }>>> = {
  knobs: async () => import("./knobs.ts"),
  cells: async () => import("./kernel/cells.ts"),
  judge: async () => import("./judge.ts"),
  adviser: async () => import("./adviser.ts"),
  line: async () => import("./line.ts"),
  attacker: async () => import("./attacker.ts"),
  types: async () => import("./types/types.ts"),
};

// The kernel's code and cells expect a global Buffer.
Object.assign(globalThis, { Buffer });

const role = roles[self.name]?.();

// Messages that arrive while the role is loading wait for it, in order.
self.onmessage = async ({ data }: MessageEvent<unknown>) => (await role)?.receive(data as never);
role?.catch((error: unknown) => reportError(error));
