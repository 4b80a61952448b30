import { useState } from "preact/hooks";
import { useLoaded } from "../ui/loading.tsx";
import { lessonUrl } from "../address.ts";
import { Link, Button, navigate } from "../ui/controls.tsx";
import type { NotebookFiles } from "../../host/host.ts";

/** A form for opening or creating a notebook in any folder, with a list of recent ones. */
export function OwnNotebooks({ files }: { readonly files: NotebookFiles }) {
  const { state } = useLoaded(async () => files.recent(), "recent");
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
          {state.value.map((notebook) => (
            <li key={notebook.slug}>
              <Link to={lessonUrl(notebook.slug)}>{notebook.path}</Link>
            </li>
          ))}
        </ul>
      )}
      <form class="enter" onSubmit={(event) => (event.preventDefault(), go("open"))}>
        <label>
          Path of a notebook, in any folder
          <input
            list="lab:paths"
            autocomplete="off"
            spellcheck={false}
            placeholder="~/sales.ipynb"
            onFocus={({ currentTarget }) => setPath(currentTarget.value)}
            onInput={({ currentTarget }) => (setPath(currentTarget.value), setProblem(""))}
          />
        </label>
        <datalist id="lab:paths">
          {completions.kind === "ready" && completions.value.map((one) => <option key={one} value={one} />)}
        </datalist>
        <Button type="submit">Open notebook</Button>
        <Button onClick={() => go("create")}>Create notebook</Button>
        {problem !== "" && <p role="alert">{problem}</p>}
      </form>
    </section>
  );
}
