// Apart from sweep.ts, since every thread loads it.
import { type Experiment, SweepError, requireSoundExperiment } from "../../../course/experiments/index.ts";
import { FileError, importFile, type Exported } from "../../protocol-file/import.ts";

/**
 * Loads the experiment from a file. Every thread does so, so this module imports little.
 *
 * @throws FileError
 */
export async function load(file: string): Promise<Experiment> {
  const module = await importFile(file);
  const model = await modelOf(module, file);
  if (model !== null) return model;
  if (!("default" in module)) {
    throw new FileError(`${file} exports no experiment: write \`export default experiment({ … })\`.`);
  }
  try {
    return requireSoundExperiment(module["default"]);
  } catch (error) {
    if (!(error instanceof SweepError)) throw error;
    throw new FileError(`${file} exports no experiment: ${error.message}`, { cause: error });
  }
}

/** A file with a protocol, as `paxoslab verify` takes it, has no experiment of its own: a usual one measures it. */
async function modelOf(module: Exported, file: string): Promise<Experiment | null> {
  const { default: model } = module;
  const isModel = typeof model === "object" && model !== null && "protocol" in model && !("run" in model);
  if (!isModel && !("protocol" in module && model === undefined)) return null;
  const [{ modelIn }, { experimentOn }] = await Promise.all([
    import("../../protocol-file/exported-model.ts"),
    import("../../protocol-file/experiment.ts"),
  ]);
  try {
    return experimentOn(modelIn(module, file).model);
  } catch (error) {
    throw new FileError((error as Error).message, { cause: error });
  }
}
