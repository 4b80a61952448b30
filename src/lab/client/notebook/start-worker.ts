/** Takes the place of in-browser/start-worker.ts in a notebook's output, which has no server to load a worker from. */

let url = "";

export function provideScript(text: string): void {
  url = URL.createObjectURL(new Blob([text], { type: "text/javascript" }));
}

/** @public The build makes this the target of the other file's importers. */
export const startWorker = (name: string): Worker => new Worker(url, { name });
