import "../tools/vitest/index.ts";

// Supported
export type { ToHoldOptions } from "../tools/vitest/index.ts";
