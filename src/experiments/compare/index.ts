/** Protocols side by side, under the same clients, network and faults. */
export type { ProtocolClass } from "./classes.ts";
export { compare, type Compared } from "./compare.ts";
export type { ProtocolName } from "./library.ts";
export type { CompareOptions, Conditions, Fault, Quantity } from "./options.ts";
export type { Row } from "./rows.ts";
