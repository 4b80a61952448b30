import { hasFailed, isPending, type CodeCellModel } from "../model/cell.ts";
import { dependenciesOf } from "../model/staleness.ts";
import { mimeText } from "../outputs/parse.ts";
import { Button } from "../ui/controls.tsx";
import { keepFocus, type CellProps } from "./cell-actions.tsx";
import { requestStrike, strikingCell } from "./strike-request.ts";

/** Stays in view while any part of a listing is. It runs the listing with its check, and shows the verdict's first line. */
export function RunAndCheck({ cell, model }: CellProps<CodeCellModel>) {
  const check = model.cells.value.find(({ id }) => id === cell.checkedBy);
  if (check?.kind !== "code") return null;
  const isRunning = isPending(check);
  const act = ({ detail: clicks }: MouseEvent): void => {
    if (isRunning) return void (clicks < 2 && model.runner.interrupt());
    model.run(cell);
    model.run(check);
  };
  const failed = check.dependencyFailed.value
    ? dependenciesOf(model.codeCells, [check]).find(hasFailed)
    : undefined;
  const isCurrent = check.run.value.kind === "finished" && !check.isChanged.value && !check.isOutdated.value;
  return (
    <div class="run-and-check">
      <Button class="strong" onMouseDown={keepFocus} onClick={act}>
        {isRunning ? "Stop checking" : "Run and check"}
      </Button>
      {strikingCell(model, cell) && (
        <Button onClick={() => requestStrike(model, cell, null)}>Strike a line</Button>
      )}
      <span role="status">
        {failed ? firstLine(failed) : isCurrent && <a href={`#cell:${check.id}`}>{firstLine(check)}</a>}
      </span>
    </div>
  );
}

/** The first line of the last output, which is where a check gives its verdict. */
function firstLine({ outputs }: CodeCellModel): string {
  const last = outputs.value.outputs.at(-1);
  if (last?.output_type === "error") return `${last.ename}: ${last.evalue}`;
  const text = last && ("data" in last ? mimeText(last.data["text/plain"]) : "text" in last && last.text);
  return (text && text.trim().split("\n")[0]) || "See the result";
}
