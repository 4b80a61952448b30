import "../course/vitest/index.ts";

// Supported
export type { ToHoldOptions } from "../course/vitest/index.ts";
