import { type Experiment, SweepError, validateExperiment } from "../../sweeps/index.ts";
import { FileError, importFile, type Exported } from "../../../tools/protocol-file/import.ts";

/**
 * Loads the experiment from a file. Every worker thread calls this, so the module has few imports, to start quickly.
 *
 * @throws FileError
 */
export async function load(file: string): Promise<Experiment> {
  const module = await importFile(file);
  const model = await modelOf(module, file);
  if (model !== null) return model;
  if (!("default" in module)) {
    throw new FileError(`${file} does not export an experiment. Add \`export default experiment({ … })\`.`);
  }
  try {
    return validateExperiment(module["default"]);
  } catch (error) {
    if (!(error instanceof SweepError)) throw error;
    throw new FileError(`${file} does not export a valid experiment: ${error.message}`, { cause: error });
  }
}

/** If the file exports a model, as for `paxoslab verify`, returns the standard experiment on that model. */
async function modelOf(module: Exported, file: string): Promise<Experiment | null> {
  const { default: model } = module;
  const isModel = typeof model === "object" && model !== null && "protocol" in model && !("run" in model);
  if (!isModel && !("protocol" in module && model === undefined)) return null;
  const [{ modelIn }, { experimentOn }] = await Promise.all([
    import("../../../tools/protocol-file/exported-model.ts"),
    import("./of-model.ts"),
  ]);
  try {
    return experimentOn(modelIn(module, file).model);
  } catch (error) {
    throw new FileError((error as Error).message, { cause: error });
  }
}
