import type { StateMachine } from "../../protocols/core/index.ts";

/** The questions are about logs, so their commands do nothing. */
export const idleService: StateMachine<null, string, null> = {
  name: "idle",
  initial: null,
  apply: () => ({ state: null, result: null }),
};
