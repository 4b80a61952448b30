#!/usr/bin/env node
/**
 * The entry point of `paxoslab-kernel` (packages/kernel). It may start on an old Node, so everything else is imported
 * after the version check.
 */
import { exitIfNodeIsOld } from "../../platform/runtime/node-version.js";

exitIfNodeIsOld();
const { main } = await import("./kernel.ts");
await main(process.argv.slice(2));
