import type { LessonModel } from "../model/lesson.ts";
import { useHost } from "../ui/loading.tsx";
import { Button } from "../ui/controls.tsx";
import { keptPrefixes } from "../../../kernel/ipynb/browser.ts";
import { cellModel, type CodeCellModel } from "../model/cell.ts";
import type { CellProps } from "./cell-actions.tsx";
import { useEffect, useState } from "preact/hooks";
import type { Definition } from "../../host/lessons.ts";

/** Offers help with a name that is no longer declared, which an edit or a lesson update may have caused. */
export function MissingNameHelp({ cell, model }: CellProps<CodeCellModel>) {
  const error = cell.outputs.value.outputs.find((output) => output.output_type === "error");
  if (error === undefined) return null;
  // Safari words this error differently from the other engines.
  const [name] =
    /^[\p{L}\p{N}_$]+(?= is not defined)|(?<=^Can't find variable: ).+/u.exec(error.evalue) ?? [];
  return name === undefined ? null : <MissingName key={name} cell={cell} model={model} name={name} />;
}

/** Says where a missing name is declared, and offers to insert that cell above this one. */
function MissingName({ cell, model, name }: CellProps<CodeCellModel> & { readonly name: string }) {
  const host = useHost();
  const [found, setFound] = useState<Definition | null>(null);
  useEffect(() => {
    // If the lookup fails, offer nothing: the cell's own error is still shown.
    host.definition(model.slug, name).then(setFound, () => undefined);
  }, [host, model, name]);
  if (found === null) return null;
  return (
    <div class="notice plain">
      <span>
        <code>{name}</code> is defined in {describeLocation(found.place, model)}.
      </span>
      <Button onClick={() => insertAbove(model, cell, found.cells)}>Insert that cell above this one</Button>
    </div>
  );
}

function describeLocation(place: Definition["place"], { slug }: LessonModel): string {
  if (place.kind === "backup") return `an earlier version of this lesson: ${place.file}`;
  return place.slug === slug ? "another cell of this lesson" : `the lesson ${place.slug}`;
}

/** Inserts collapsed cells above this one, skipping sources that are already there, and then runs it. */
function insertAbove(model: LessonModel, cell: CodeCellModel, sources: readonly string[]): void {
  const cells = model.cells.peek();
  const index = cells.indexOf(cell);
  const above = new Set(cells.slice(0, index).map(({ source }) => source.peek()));
  const added = sources
    .filter((source) => !above.has(source))
    .map((source) => {
      const id = `${keptPrefixes.earlier}${crypto.getRandomValues(new Uint32Array(2)).join("-")}`;
      const code = { kind: "code", executionCount: null, outputs: [], run: null, isFolded: true } as const;
      return cellModel({ ...code, id, source, lessonText: null });
    });
  model.edits.replace("Inserted the missing cells above this one.", () =>
    cells.toSpliced(index, 0, ...added),
  );
  model.saver.textChanged();
  model.run(cell);
}
