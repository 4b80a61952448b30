import { parentPort } from "node:worker_threads";
import { runHelperThread } from "../../../engine/check/engine/core.ts";

/** The entry point of the helper thread that stores the states of a search. */

parentPort!.on("message", runHelperThread);
