/** A protocol as a class: the base class, the pure step that is derived from it, and the twin with which that step must agree. */
export { plainState, withLiveInstances } from "./live.ts";
export { MergedOrders } from "./merged-orders.ts";
export { Process } from "./process.ts";
export type { Program } from "./program.ts";
export { forServers, isClass, protocolOf } from "./protocol-of.ts";
export { RunTwins } from "./run-twins.ts";
export { Twin, type Comparison } from "./twin.ts";
export { TwinError } from "./twin-error.ts";
export type { ProcessTypes } from "./types.ts";
