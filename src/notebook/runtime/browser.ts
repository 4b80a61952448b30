/** The part of this folder that needs no modules of Node, for pages. */
export { version } from "./version.ts";
