/** Stops a user's step that never returns or allocates without end, and cuts its output. The limits are in `engine/check`. */
export { keepLoopsInterruptible } from "./interruptible.ts";
export { limitOutput } from "./output.ts";
export { guardThisProcess, listenToGuard, ranOutOfMemory } from "./process.ts";
export { overrunText, recordedProtocol } from "./recorded-protocol.ts";
export { pollIntervalMs, StepRecord, type Overrun } from "./step-record.ts";
export { watchThisThread } from "./surroundings.ts";
