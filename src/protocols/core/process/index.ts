/** A protocol as a class: the base class, the pure step that is derived from it, and the twin with which that step must agree. */
export type { BeyondData } from "./beyond-data.ts";
export { Process } from "./process.ts";
export { keepingOrder, type Program } from "./program.ts";
export { forServers, protocolOf } from "./protocol-of.ts";
export { RunTwins } from "./run-twins.ts";
export { Twin, type Comparison, type OrderPolicy } from "./twin.ts";
export { TwinError } from "./twin-error.ts";
export type { ProcessTypes } from "./types.ts";
