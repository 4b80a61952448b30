import { useEffect, useState } from "preact/hooks";
import { nullable, string } from "valibot";
import { fileLimits, requireJsonLimits, requireSize } from "../../../platform/files/browser.ts";
import { homeUrl } from "../address.ts";
import { storeJson, loadJson } from "../model/browser-store.ts";
import { announceImport } from "../model/tabs.ts";
import { useHost } from "./loading.tsx";
import { Button, download } from "./controls.tsx";
import type { PageHost } from "../../host/host.ts";
import { describeNotTaken } from "../../shared/storage/not-taken.ts";
import { drafts } from "../model/drafts.ts";

/** The key includes the base URL, since several sites may share an origin. */
const savedAtKey = `paxoslab:saved-to-file:${homeUrl}`;

interface Status {
  readonly sentence: string;
  /** One message for each file that could not be exported or imported. */
  readonly problems: readonly string[];
}

/** The buttons that export all work to a file and import it, to move it between devices, sites and the local lab. */
export function WorkFile() {
  const host = useHost();
  const [{ sentence, problems }, setStatus] = useState<Status>({ sentence: "", problems: [] });
  const attempt = async (task: () => Promise<Status>) => {
    setStatus(await task().catch((error: Error) => ({ sentence: error.message, problems: [] })));
  };
  const save = async (): Promise<Status> => {
    const status = await saveToFile(host);
    storeJson(savedAtKey, new Date().toISOString());
    return status;
  };
  const open = async (input: HTMLInputElement): Promise<Status> => {
    const file = input.files?.[0];
    input.value = "";
    if (file === undefined) return { sentence: "", problems: [] };
    requireSize(file.name, file.size, fileLimits.workFileInPage);
    const text = await file.text();
    requireJsonLimits(file.name, text, fileLimits.workFileInPage);
    const { changed, notTaken, problems } = await host.work.open(text);
    announceImport([...changed, ...notTaken.map(({ path }) => path)]);
    const sentence = describeImport(changed.length, notTaken.length + problems.length);
    return { sentence, problems: [...notTaken.map(describeNotTaken), ...problems] };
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
  const problemsIntro = problems === 0 ? "" : " These parts of the file were not taken:";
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

/** Downloads all work as a file. @throws Error if there is none. */
export async function saveToFile(host: PageHost): Promise<Status> {
  const left = drafts.own();
  const { text, count, problems } = await (left.length === 0
    ? host.work.save()
    : (await import("../model/export.ts")).exportWithDrafts(host, left));
  if (count === 0) throw new Error(["There is no work to save yet.", ...problems].join(" "));
  download(new Blob([text], { type: "application/json" }), workFileName);
  const sentence =
    problems.length === 0
      ? `Saved all your work to ${workFileName}.`
      : `Saved your work to ${workFileName}, but these parts are missing or damaged:`;
  return { sentence, problems };
}

/** Warns if browser storage is unavailable. @param save flushes pending edits, so that an export includes them. */
export function LostWithPage({ save }: { readonly save: () => Promise<unknown> }) {
  const host = useHost();
  const [problem, setProblem] = useState("");
  if (host.work.isLostWithPage !== true) return null;
  const toFile = () =>
    save()
      .then(async () => saveToFile(host))
      .then(
        ({ problems }) => setProblem(problems.join(" ")),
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
