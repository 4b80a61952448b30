#!/usr/bin/env node
/** The entry point of `paxoslab`. It may start on an old Node, so the rest is imported after the check. */
import { ensureNewNode } from "../../notebook/runtime/node.js";

await ensureNewNode();
const { main } = await import("./main.ts");
await main(process.argv.slice(2));
