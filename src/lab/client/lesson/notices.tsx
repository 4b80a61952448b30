import { Fragment } from "preact";
import type { ChangeLink } from "../../host/lessons.ts";
import { earlierCopyUrl, lessonUrl } from "../address.ts";
import type { LessonModel } from "../model/lesson.ts";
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
      <TabsNotice model={model} />
      <UnsavedTextNotice model={model} />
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
          The kernel died; your text and outputs are safe. Its variables are lost, but after a restart each
          cell first reruns the cells that it depends on.
          <Button onClick={() => void runner.restart()}>Restart kernel</Button>
        </div>
      );
    case "lost":
      return (
        <div class="notice warning">
          <span>
            The connection to the lab is lost. Your changes are safe in this browser, and will be saved when
            the lab is back. If you stopped it, start it again with <code>npx paxoslab lab</code>.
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
            <>Your JupyterHub session has expired. Reload this page to log in again. Your changes are safe.</>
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
  if (state.kind === "failed" && !isAlreadyReported) {
    return (
      <div class="notice warning">
        Your work could not be saved: {state.message} Your changes are safe in this browser, and saving is
        retried every few seconds.
      </div>
    );
  }
  if (state.kind !== "conflict") return null;
  const settle = (keep: "mine" | "theirs") => () => reportFailure(model, model.resolveConflict(keep));
  return (
    <div class="notice warning">
      Another tab or device saved this lesson while you were editing it here, so there are two versions. Which
      one do you want to continue with? The other will be backed up.
      <Button onClick={settle("theirs")}>Use the other version</Button>
      <Button onClick={settle("mine")}>Keep mine</Button>
    </div>
  );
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

function UnsavedTextNotice({ model }: LessonProps) {
  const unsavedText = model.unsavedText.value;
  if (unsavedText === null) return null;
  return (
    <div class="notice warning">
      This browser had unsaved changes from an earlier visit, but the saved copy has changed since then. They
      were backed up to {unsavedText.backup}.
      <Button onClick={() => reportFailure(model, model.restoreUnsavedText())}>
        Restore the unsaved changes
      </Button>
      <Button onClick={() => (model.unsavedText.value = null)}>Continue without them</Button>
    </div>
  );
}

/** Reports a failed replacement. These operations back up first, so a failure means that nothing was replaced. */
function reportFailure(model: LessonModel, work: Promise<void>): void {
  work.catch(({ message }: Error) => (model.message.value = `Nothing was replaced: ${message}`));
}
