// Supported
export { type KeyValueCommand, type KeyValueState, keyValueStore } from "../../protocols/services/index.ts";

// Used by the course
export { wardLedger } from "../../protocols/services/index.ts";
