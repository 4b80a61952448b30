import { join } from "node:path";

export const root = join(import.meta.dirname, "..");

/** Where the static site is, beside the lab. */
export const sitePath = "/site-of-the-course/";

/** Where the process behind Vite listens, and the lab's token. */
export interface Ports {
  readonly lab: number;
  readonly site: number;
  readonly token: string;
}
