import { parentPort, workerData } from "node:worker_threads";

/** Runs the site's program for workers in a thread of Node, with the few globals of a browser that it uses. */
const { part, script } = workerData as { readonly part: string; readonly script: string };

const scope: { readonly name: string; onmessage?: (event: { readonly data: unknown }) => void } = {
  name: part,
};
Object.assign(globalThis, {
  self: scope,
  postMessage: (message: unknown) => parentPort!.postMessage(message),
  addEventListener: () => undefined,
  reportError: (error: unknown) => {
    throw error;
  },
});
await import(script);
parentPort!.on("message", (data) => scope.onmessage?.({ data }));
