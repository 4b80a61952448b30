import { Fragment } from "preact";
import type { ChangeLink } from "../../host/lessons.ts";
import { earlierCopyUrl, lessonUrl } from "../address.ts";
import { cellData } from "../model/cell.ts";
import { describeSafety } from "../model/drafts.ts";
import type { Cells } from "../model/lesson-document.ts";
import { TwoVersions } from "../ui/two-versions.tsx";
import { TokenForm, useHost } from "../ui/loading.tsx";
import { LostWithPage } from "../ui/work-file.tsx";
import { Button } from "../ui/controls.tsx";
import type { LessonProps } from "./cell-actions.tsx";

/** The notices above a lesson. Each says what happened, whether any work is affected, and what to do. */
export function Notices({ model }: LessonProps) {
  return (
    <div class="notices" aria-live="polite">
      <LostWithPage save={async () => model.saver.save()} />
      <KernelNotice model={model} />
      <SaveNotice model={model} />
      <TwoVersions
        saver={model.saver}
        subject={model.isOwn ? "notebook" : "lesson"}
        texts={(other) => differingCells(model.cells.peek().map(cellData), other)}
        chosen={(message) => (model.message.value = message)}
      />
      <TabsNotice model={model} />
      <Errata model={model} />
      <UpdateNotice model={model} />
      {model.message.value !== null && (
        <div class="notice plain">
          {model.message.value}
          <Button onClick={() => (model.message.value = null)}>Close</Button>
        </div>
      )}
    </div>
  );
}

/** Like a warning, this stays in view, because a lesson may open far from its top. */
function UpdateNotice({ model }: LessonProps) {
  const changes = model.changes.value;
  if (changes === null) return null;
  const urlOf = ({ cell, copy, lesson }: ChangeLink): string =>
    (copy ? earlierCopyUrl(model.slug, copy) : lesson ? lessonUrl(lesson) : "") +
    (cell ? `#cell:${cell}` : "");
  return (
    <div class="notice update">
      <details>
        <summary>This lesson has been updated, and your work is kept.</summary>
        <ul>
          {changes.map(({ text, links }) => (
            <li key={text}>
              {text}{" "}
              {links.map((link, index) => (
                <Fragment key={index}>
                  {index > 0 && " · "}
                  <a href={urlOf(link)}>{link.title}</a>
                </Fragment>
              ))}
            </li>
          ))}
        </ul>
      </details>
      <Button onClick={() => model.closeChanges()}>Close</Button>
    </div>
  );
}

/** These are warnings, which stay in view, because a lesson may open far from its top. */
function Errata({ model: { errata } }: LessonProps) {
  return errata.value.map((erratum) => (
    <div class="notice warning" key={erratum.text}>
      <span>
        <strong>Correction.</strong> {erratum.text}{" "}
        <a href={`#cell:${erratum.cell}`}>Read the corrected text.</a>
      </span>
      <Button onClick={() => (errata.value = errata.value.filter((other) => other !== erratum))}>
        Close
      </Button>
    </div>
  ));
}

function KernelNotice({ model }: LessonProps) {
  const { runner } = model;
  const { entry } = useHost();
  const again = <Button onClick={() => void runner.reconnect()}>Reconnect</Button>;
  switch (runner.status.value) {
    case "dead":
      return (
        <div class="notice warning">
          The kernel died. Your text and outputs are unaffected. Its variables are lost, but after a restart
          each cell first reruns the cells that it depends on.
          <Button onClick={() => void runner.restart()}>Restart kernel</Button>
        </div>
      );
    case "lost":
      return (
        <div class="notice warning">
          <span>
            The connection to the lab is lost. {describeSafety()} Saving continues when the lab is back. If
            you stopped it, start it again with <code>npx paxoslab lab</code>.
          </span>
          {again}
        </div>
      );
    case "refused":
      return (
        <div class="notice warning">
          {entry ? (
            <TokenForm entry={entry} done={() => void runner.reconnect()} />
          ) : (
            <>Your JupyterHub session has expired. Reload this page to log in again. {describeSafety()}</>
          )}
        </div>
      );
    default: {
      const hasLostVariables =
        runner.isReplaced.value && model.cells.value.some((cell) => cell.kind === "code" && cell.isOld.value);
      return hasLostVariables ? (
        <div class="notice warning">
          The lab was restarted, so this lesson’s variables have been lost.
          <Button onClick={() => model.bringUpToDate()}>Rerun affected cells</Button>
        </div>
      ) : null;
    }
  }
}

function SaveNotice({ model }: LessonProps) {
  const state = model.saver.state.value;
  const isAlreadyReported = model.runner.status.value === "lost" || model.runner.status.value === "refused";
  if (state.kind !== "failed" || isAlreadyReported) return null;
  return (
    <div class="notice warning">
      Your work could not be saved: {state.message} Saving is retried every few seconds. {describeSafety()}
    </div>
  );
}

/** The text of the cells in which two versions differ, or of all cells if they differ only in their order or types. */
function differingCells(mine: Cells, other: Cells): readonly [string, string] {
  const without = (cells: Cells, others: Cells): Cells => {
    const sources = new Map(others.map(({ id, source }) => [id, source]));
    return cells.filter(({ id, source }) => sources.get(id) !== source);
  };
  const textOf = (cells: Cells): string => cells.map(({ source }) => source).join("\n\n");
  const texts = [textOf(without(mine, other)), textOf(without(other, mine))] as const;
  return texts[0] === texts[1] ? [textOf(mine), textOf(other)] : texts;
}

function TabsNotice({ model }: LessonProps) {
  if (model.tabs.others.value.size === 0) return null;
  return (
    <div class="notice plain">
      This lesson is open in another tab, too. Both share one kernel and one copy: edit in one of them, and
      close the other.
    </div>
  );
}
