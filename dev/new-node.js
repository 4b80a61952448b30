// @ts-check
// The first import of a tool's configuration: it restarts the tool if `npx` has started it on an old Node.
import { ensureNewNode } from "../src/platform/runtime/node.js";

await ensureNewNode({ forChildren: true });
