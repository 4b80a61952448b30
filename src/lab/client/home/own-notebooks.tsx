import { useState } from "preact/hooks";
import { workVersion } from "../model/tabs.ts";
import { useHost, useLoaded } from "../ui/loading.tsx";
import { lessonUrl } from "../address.ts";
import { Link, Button, navigate } from "../ui/controls.tsx";

/** How many notebooks on disk are listed. The others can be opened by their paths. */
const maxRecent = 12;

/** A form for opening or creating a notebook in any folder or in the browser, with a list of recent ones. */
export function OwnNotebooks() {
  const { notebooks: files, keepsWorkIn } = useHost();
  const hasFolders = keepsWorkIn === "files";
  const { state } = useLoaded(async () => files.recent(), `recent ${workVersion.value}`);
  const [path, setPath] = useState<string | null>(null);
  const [problem, setProblem] = useState("");
  const { state: completions } = useLoaded(
    async () => (path === null ? [] : files.complete(path)),
    `at ${path}`,
  );
  const go = (action: "open" | "create") =>
    void files[action](path ?? "").then(
      (slug) => navigate(lessonUrl(slug)),
      ({ message }: Error) => setProblem(message),
    );
  return (
    <section class="own-notebooks" aria-labelledby="lab:notebooks">
      <h2 id="lab:notebooks">Your own notebooks</h2>
      {state.kind === "failed" && <p role="alert">{state.message}</p>}
      {state.kind === "ready" && state.value.length > 0 && (
        <ul class="exercises">
          {state.value.slice(0, hasFolders ? maxRecent : undefined).map((notebook) => (
            <li key={notebook.slug}>
              <Link to={lessonUrl(notebook.slug)}>{notebook.path}</Link>
            </li>
          ))}
        </ul>
      )}
      <form class="enter" onSubmit={(event) => (event.preventDefault(), go(hasFolders ? "open" : "create"))}>
        <label>
          {hasFolders ? "Path of a notebook, in any folder" : "Name of a new notebook"}
          <input
            list="lab:paths"
            autocomplete="off"
            spellcheck={false}
            placeholder={hasFolders ? "~/sales.ipynb" : "sales"}
            onFocus={({ currentTarget }) => setPath(currentTarget.value)}
            onInput={({ currentTarget }) => (setPath(currentTarget.value), setProblem(""))}
          />
        </label>
        <datalist id="lab:paths">
          {completions.kind === "ready" && completions.value.map((one) => <option key={one} value={one} />)}
        </datalist>
        {hasFolders && <Button type="submit">Open notebook</Button>}
        <Button onClick={() => go("create")}>Create notebook</Button>
        {problem !== "" && <p role="alert">{problem}</p>}
      </form>
    </section>
  );
}
