#!/usr/bin/env node
/**
 * The entry point of `paxoslab`. It may start on an old Node, so everything else is imported after the version check.
 */
import { exitIfNodeIsOld } from "../platform/runtime/node-version.js";

exitIfNodeIsOld();
const { main } = await import("./main.ts");
await main(process.argv.slice(2));
