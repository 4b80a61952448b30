import { catalogued, type FunctionVerdict, type OwnFunctions } from "../../../judge/core/index.ts";
import type { Checked } from "../../../judge/study/solution-runner.ts";
import {
  areFunctions,
  checkFunctions,
  checkedText,
  chooseModule,
  displayed,
  notBegun,
  ledgerFrom,
  referenceOfJudge,
  type OwnModule,
  type OwnLedger,
} from "../../../judge/study/notebook-check.ts";
import { checkOwnText, type CheckTextOptions } from "./check-text.ts";
import { loadText, type LoadModule } from "./kernel/modules.ts";
import { solutionPath } from "../../shared/storage/paths.ts";
import { readFile, siteFile } from "./storage.ts";

/** Starts a nested worker from this worker's own script. */
const startJudge = (): Worker => new Worker(self.location.href, { type: "module", name: "judge" });

/** The learner's solution, or null if it is still the stub. */
async function editedSolution(slug: string): Promise<string | null> {
  const own = (await readFile(solutionPath(slug)))?.text;
  return own === undefined || own === (await siteFile(`exercises/${slug}/stub.ts`)) ? null : own;
}

const judge = async (slug: string, text: string, options?: CheckTextOptions): Promise<Checked> => ({
  slug,
  file: `${slug}.ts`,
  ...(await checkOwnText(slug, text, startJudge, options)),
});

/** The browser's implementation of `paxoslab/study`, which reads solutions from IndexedDB. */
export function studyWith(load: LoadModule): object {
  const reference = async (slug: string): Promise<object> => {
    const text = await siteFile(`exercises/${slug}/reference.ts`);
    return text ? loadText(text, load, `${slug}.ts`) : referenceOfJudge(slug);
  };

  const ownModule = async <Module>(slug: string): Promise<OwnModule<Module>> => {
    catalogued(slug);
    const own = await editedSolution(slug);
    return chooseModule<Module>(slug, own === null ? null : await judge(slug, own), async (whose) =>
      whose === "yours" ? loadText(own ?? "", load, `${slug}.ts`) : reference(slug),
    );
  };

  return {
    checkedText,

    async check(
      slug: string,
      options: CheckTextOptions | OwnFunctions = {},
    ): Promise<Checked | FunctionVerdict> {
      // Throws if there is no such exercise.
      catalogued(slug);
      if (areFunctions(options)) return checkFunctions(slug, options, reference);
      const own = await editedSolution(slug);
      return displayed(own === null ? notBegun(slug, `${slug}.ts`) : await judge(slug, own, options));
    },

    ownModule,

    ownLedger: async (): Promise<OwnLedger> => ledgerFrom(ownModule),
  };
}
