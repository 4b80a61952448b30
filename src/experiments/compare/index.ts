/** Protocols side by side, under the same clients, network and faults. */
export type { ProtocolClass } from "./classes.ts";
export { compare, type Compared } from "./compare.ts";
export type { ProtocolName } from "./library.ts";
export type { CompareOptions, Conditions, Fault, Quantity } from "./options.ts";
export type { Row } from "./rows.ts";

// For the challenges
export { amber, labelledBars, withFootnote } from "./bars.ts";
export { classEntrant } from "./classes.ts";
export type { Entrant } from "./entrant.ts";
export { never } from "./rows.ts";
export { TimedRun, type Trial } from "./timed-run.ts";
export { drawUnsafeRun } from "./unsafe-run.ts";
