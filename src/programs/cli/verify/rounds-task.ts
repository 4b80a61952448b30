import type { ServerFactory } from "../../../course/projects/index.ts";
import { clientPlanOf } from "../../../engine/check/index.ts";
import { modelIn } from "../../protocol-file/exported-model.ts";
import { serverIn } from "../../protocol-file/exported-server.ts";
import { FileError, importFile, isProtocol } from "../../protocol-file/import.ts";
import { badUsage } from "../errors.ts";
import { sourceOf } from "./formats.ts";
import { confirmOnFreshCopy } from "./replay.ts";
import { searchInRounds, type RoundsOptions } from "./rounds.ts";
import { replayServer, searchServer } from "./server-file.ts";
import type { CurrentCall, Task, Verdict } from "./worker-client.ts";

/** Loads the file of a task, and searches it in rounds or replays a schedule against it. */
export async function runRounds(
  task: Task<"rounds" | "replay">,
  call: CurrentCall,
  onProgress: RoundsOptions["onProgress"],
): Promise<Verdict> {
  const { subject, method } = task;
  if (subject.kind !== "file")
    throw badUsage(
      "--rounds needs a file of your own, because the built-in models have no separate clients.",
    );
  const { path } = subject;
  const module = await importFile(path);
  const isCounted = method.kind === "rounds" && method.isWatched !== true;
  const exported = serverIn(module);
  const server: ServerFactory = (settings) => {
    const protocol = exported!(settings);
    return isProtocol(protocol) ? call.instrument(protocol, isCounted) : protocol;
  };
  if (method.kind === "replay") {
    if (exported === null)
      throw new FileError(`The run was recorded for a function \`server\`, but ${path} does not export one.`);
    return replayServer(path, server, method.recording.property, method.recording.schedule);
  }
  const options = { ...method, subject, onProgress, shouldStop: () => call.isStopRequested };
  if (exported !== null) return searchServer(path, server, options);
  const { model, form } = modelIn(module, path);
  const plan = clientPlanOf(model.protocol);
  if (plan === null || plan.clients === 0)
    throw new FileError(
      `--rounds needs clients, but ${path} exports neither a function \`server\` nor a model built with \`withClients\`.`,
    );
  const instrumented = { ...model, protocol: call.instrument(model.protocol, isCounted) };
  const verdict = searchInRounds(instrumented, plan, options, sourceOf(task, form === "default"));
  if (verdict.recording !== undefined) await confirmOnFreshCopy(path, verdict.recording, call);
  return verdict;
}
