import { forServers } from "../../../protocols/core/index.ts";
import type { ServerFactory } from "../../projects/index.ts";
import { clientPlanOf } from "../../../engine/check/index.ts";
import { modelIn } from "../../protocol-file/exported-model.ts";
import { serverIn } from "../../protocol-file/exported-server.ts";
import { FileError, importAgain, importFile, isProtocol } from "../../protocol-file/import.ts";
import { recordedProtocol, type StepRecord } from "../../step-guard/index.ts";
import { badUsage } from "../../../platform/command/index.ts";
import { sourceOf } from "./formats.ts";
import { confirmOnFreshCopy } from "./replay.ts";
import { searchInRounds } from "./rounds.ts";
import { replayServer, searchServer } from "./server-file.ts";
import type { Task, Verdict, WorkerMessage } from "./worker-client.ts";

/** Loads the file of a task, and searches it in rounds or replays a schedule against it. */
export async function runRounds(
  task: Task<"rounds" | "replay">,
  record: StepRecord,
  send: (message: WorkerMessage) => void,
): Promise<Verdict> {
  const { subject, method, describedFrom } = task;
  if (subject.kind !== "file")
    throw badUsage(
      "--rounds needs a file of your own, because the built-in models have no separate clients.",
    );
  const { path } = subject;
  const module = await importFile(path);
  send({ kind: "loaded" });
  const exported = serverIn(module);
  const recorded =
    (factory: ServerFactory | null): ServerFactory =>
    (settings) => {
      const protocol = record.during("`server`", () => factory!(settings));
      return isProtocol(protocol)
        ? recordedProtocol(forServers(protocol, settings.servers), record, {
            describedFrom,
            servers: settings.servers,
          })
        : protocol;
    };
  const server = recorded(exported);
  if (method.kind === "replay") {
    if (exported === null)
      throw new FileError(`The run was recorded for a function \`server\`, but ${path} does not export one.`);
    return replayServer(path, server, method.recording.property, method.recording.schedule);
  }
  const onProgress = (progress: string): void => send({ kind: "progress", progress });
  const options = { ...method, subject, onProgress, shouldStop: () => record.isStopRequested };
  if (exported !== null)
    return searchServer(path, server, async () => recorded(serverIn(await importAgain(path))), options);
  const { model, form } = modelIn(module, path);
  const plan = clientPlanOf(model.protocol);
  if (plan === null || plan.clients === 0)
    throw new FileError(
      `--rounds needs clients, but ${path} exports neither a function \`server\` nor a model built with \`withClients\`.`,
    );
  const instrumented = { ...model, protocol: recordedProtocol(model.protocol, record, { describedFrom }) };
  const verdict = searchInRounds(instrumented, plan, options, sourceOf(task, form === "default"));
  if (verdict.recording !== undefined) await confirmOnFreshCopy(path, verdict.recording, record);
  return verdict;
}
