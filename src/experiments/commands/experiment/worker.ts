// The entry point of each worker thread, which executes one run per message.
import { parentPort, workerData } from "node:worker_threads";
import { measureRun, type PlannedRun } from "../../sweeps/index.ts";
import { keepLoopsInterruptible } from "../../../tools/step-guard/index.ts";
import { load } from "./load.ts";

const { file } = workerData as { readonly file: string };
keepLoopsInterruptible();
const experiment = await load(file);
parentPort?.on("message", (run: PlannedRun) => parentPort?.postMessage(measureRun(experiment, run)));
