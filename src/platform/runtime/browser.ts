/** The part of this folder that also runs in a browser. */
export { version } from "./version.ts";
