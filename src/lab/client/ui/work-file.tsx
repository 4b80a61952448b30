import { useEffect, useState } from "preact/hooks";
import { nullable, string } from "valibot";
import { fileLimits, requireJsonLimits, requireSize } from "../../../platform/files/browser.ts";
import { homeUrl } from "../address.ts";
import { storeJson, loadJson } from "../model/browser-store.ts";
import { announceImport } from "../model/tabs.ts";
import { useHost } from "./loading.tsx";
import { Button, download } from "./controls.tsx";
import type { WorkFiles } from "../../host/host.ts";

/** The key includes the base URL, since several sites may share an origin. */
const savedAtKey = `paxoslab:saved-to-file:${homeUrl}`;

interface Status {
  readonly sentence: string;
  /** One message for each file that could not be exported or imported. */
  readonly problems: readonly string[];
}

/** The buttons that export all work to a file and import it, to move it between devices, sites and the local lab. */
export function WorkFile() {
  const { work } = useHost();
  const [{ sentence, problems }, setStatus] = useState<Status>({ sentence: "", problems: [] });
  const attempt = async (task: () => Promise<Status>) => {
    setStatus(await task().catch((error: Error) => ({ sentence: error.message, problems: [] })));
  };
  const save = async (): Promise<Status> => {
    const problems = await saveToFile(work);
    storeJson(savedAtKey, new Date().toISOString());
    const problemsIntro = problems.length === 0 ? "" : " These parts are damaged:";
    return { sentence: `Saved all your work to ${workFileName}.${problemsIntro}`, problems };
  };
  const open = async (input: HTMLInputElement): Promise<Status> => {
    const file = input.files?.[0];
    input.value = "";
    if (file === undefined) return { sentence: "", problems: [] };
    requireSize(file.name, file.size, fileLimits.workFileInPage);
    const text = await file.text();
    requireJsonLimits(file.name, text, fileLimits.workFileInPage);
    const { changed, problems } = await work.open(text);
    if (changed.length > 0) announceImport(changed);
    return { sentence: describeImport(changed.length, problems.length), problems };
  };
  return (
    <div class="work-file">
      <p>
        <Button onClick={() => void attempt(save)}>Save all work to a file</Button>{" "}
        <label class="button">
          Open work from a file
          <input
            type="file"
            class="visually-hidden"
            accept=".json,application/json"
            onChange={({ currentTarget }) => void attempt(async () => open(currentTarget))}
          />
        </label>
      </p>
      <div role="status">
        {sentence !== "" && <p>{sentence}</p>}
        {problems.length > 0 && (
          <ul>
            {problems.map((problem) => (
              <li key={problem}>{problem}</li>
            ))}
          </ul>
        )}
      </div>
      <EvictionWarning key={sentence} />
    </div>
  );
}

function describeImport(changed: number, problems: number): string {
  const problemsIntro = problems === 0 ? "" : " These parts of the file could not be imported:";
  if (changed > 0)
    return `Your work has been imported. Anything that it replaced was backed up.${problemsIntro}`;
  return problems === 0
    ? "You already have everything in this file."
    : `Nothing was imported.${problemsIntro}`;
}

/** Warns that the browser may evict the stored work, if that applies. */
function EvictionWarning() {
  const { work } = useHost();
  const [risk, setRisk] = useState<string | null>(null);
  useEffect(() => {
    void work.risk?.().then(setRisk);
  }, [work]);
  if (risk === null) return null;
  const savedAt = loadJson(savedAtKey, nullable(string()));
  return (
    <p class="risk">
      {risk}{" "}
      {savedAt === null
        ? "Save it to a file to be safe."
        : `You last saved it to a file on ${new Date(savedAt).toLocaleDateString("en-GB", { dateStyle: "long" })}.`}
    </p>
  );
}

const workFileName = "paxoslab-work.json";

/** Downloads all work as a file. @returns one message for each damaged part. */
export async function saveToFile(work: WorkFiles): Promise<readonly string[]> {
  const { text, problems } = await work.save();
  download(new Blob([text], { type: "application/json" }), workFileName);
  return problems;
}

/** Warns if browser storage is unavailable. @param save flushes pending edits, so that an export includes them. */
export function LostWithPage({ save }: { readonly save: () => Promise<unknown> }) {
  const { work } = useHost();
  const [problem, setProblem] = useState("");
  if (work.isLostWithPage !== true) return null;
  const toFile = () =>
    save()
      .then(async () => saveToFile(work))
      .then(
        (problems) => setProblem(problems.join(" ")),
        ({ message }: Error) => setProblem(message),
      );
  return (
    <div class="notice warning">
      <span>
        This browser blocks storage for this site. Save your work to a file before you close the page.{" "}
        {problem}
      </span>
      <Button onClick={() => void toFile()}>Save all work to a file</Button>
    </div>
  );
}
