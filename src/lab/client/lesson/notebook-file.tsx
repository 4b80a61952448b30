import { useState } from "preact/hooks";
import { lessonUrl } from "../address.ts";
import { cellData } from "../model/cell.ts";
import { Button, download, navigate } from "../ui/controls.tsx";
import { useHost } from "../ui/loading.tsx";
import type { LessonProps } from "./cell-actions.tsx";

type Action = "Rename" | "Duplicate";

/** The toolbar's buttons for the file of one of the learner's own notebooks. */
export function NotebookFile({ model }: LessonProps) {
  const { notebooks } = useHost();
  const [action, setAction] = useState<Action | null>(null);
  const cells = () => model.cells.peek().map(cellData);
  const saveAs = async (name: string): Promise<void> => {
    if (action === "Duplicate")
      return navigate(lessonUrl(await notebooks.duplicate(model.slug, name, cells())));
    if (!(await model.saver.save())) throw new Error("The notebook has to be saved before it is renamed.");
    // The old address no longer leads anywhere, so it must not stay in the history.
    history.replaceState(null, "", lessonUrl(await notebooks.rename(model.slug, name)));
    dispatchEvent(new PopStateEvent("popstate"));
  };
  const save = () =>
    notebooks.text(model.slug, cells()).then(
      (text) => download(new Blob([text], { type: "application/x-ipynb+json" }), model.title),
      ({ message }: Error) => (model.message.value = `The notebook was not downloaded: ${message}`),
    );
  const stem = model.title.replace(/\.ipynb$/, "");
  return (
    <>
      <span class="reset">
        {(["Rename", "Duplicate"] as const).map((one) => (
          <Button
            key={one}
            class="quiet"
            aria-expanded={action === one}
            onClick={() => setAction(action === one ? null : one)}
          >
            {one}
          </Button>
        ))}
        {action && (
          <NameForm
            key={action}
            action={action}
            name={action === "Rename" ? stem : `${stem} copy`}
            submit={saveAs}
            close={() => setAction(null)}
          />
        )}
      </span>
      <Button class="quiet" onClick={() => void save()}>
        Download
      </Button>
    </>
  );
}

interface FormProps {
  readonly action: Action;
  readonly name: string;
  readonly submit: (name: string) => Promise<void>;
  readonly close: () => void;
}

const selectAll = (input: HTMLInputElement | null): void => {
  input?.focus();
  input?.select();
};

function NameForm({ action, name, submit, close }: FormProps) {
  const [typed, setTyped] = useState(name);
  const [problem, setProblem] = useState("");
  const send = (event: Event): void => {
    event.preventDefault();
    submit(typed).catch(({ message }: Error) => setProblem(message));
  };
  return (
    <form
      class="ask"
      aria-label={`${action} this notebook`}
      onSubmit={send}
      onKeyDown={({ key }) => key === "Escape" && close()}
    >
      <label>
        New name{" "}
        <input value={typed} ref={selectAll} onInput={({ currentTarget }) => setTyped(currentTarget.value)} />
      </label>
      <Button type="submit" class="strong">
        {action}
      </Button>
      <Button onClick={close}>Cancel</Button>
      {problem !== "" && <span role="alert">{problem}</span>}
    </form>
  );
}
