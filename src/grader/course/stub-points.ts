import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  anyPort,
  earnedBy,
  inProcess,
  judge,
  loadExercise,
  Misbehaviour,
  thrown,
  type Subject,
} from "../../judge/core/index.ts";
import { bundleModule } from "../../judge/submission/bundle-module.ts";
import { formatList } from "../../text/index.ts";

/** A warning for the author of a custom exercise whose stub gets points, or does not load. Otherwise null. */
export async function stubWarning(slug: string, folder: string): Promise<string | null> {
  const file = join(folder, `${slug}.ts`);
  if (!existsSync(file)) return null;
  const exercise = await loadExercise(slug);
  let stub: Subject;
  try {
    const script = await bundleModule(file, { logLevel: "silent", tsconfigRaw: "{}" });
    const module = (await import(
      `data:text/javascript;charset=utf-8,${encodeURIComponent(script)}`
    )) as object;
    stub = inProcess(anyPort(exercise.port), module);
  } catch (error) {
    return `${file} does not load: ${error instanceof Misbehaviour ? error.message : thrown(error)}`;
  }
  const { points, of, cases } = judge(exercise, stub, { seed: 1, isScoreOnly: true });
  if (points === 0) return null;
  const earning = formatList(cases.filter((one) => earnedBy(one) > 0).map(({ name }) => `“${name}”`));
  return `the untouched stub ${file} gets ${points} of ${of} points, for ${earning}. In judge.ts, give such a check "needs", or "points: 0".`;
}
