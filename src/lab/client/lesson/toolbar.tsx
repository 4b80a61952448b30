import { useSignal, type Signal } from "@preact/signals";
import { pluralise } from "../../../text/index.ts";
import { translate } from "../ui/reading-language.ts";
import { useRef, useState } from "preact/hooks";
import { staleReason } from "../model/staleness.ts";
import type { LessonModel } from "../model/lesson.ts";
import { keepFocus, type LessonProps } from "./cell-actions.tsx";
import type { RefObject } from "preact";
import { Button } from "../ui/controls.tsx";
import { latestCopy } from "../../shared/storage/paths.ts";
import { NotebookFile } from "./notebook-file.tsx";
import { earlierCopyUrl } from "../address.ts";
import { useListeners } from "../ui/hooks.ts";
import { interruptShortcut } from "../ui/key-names.ts";

interface Props {
  readonly model: LessonModel;
  /** Whether the shortcuts dialog is open. */
  readonly isListOpen: Signal<boolean>;
}

/** Whether the toolbar and the buttons for editing are shown. A lesson opens for reading, and a user's own notebook for work. */
export const useTools = (model: LessonModel): Signal<boolean> => useSignal(model.isOwn);

export function ToolsButton({ isOpen }: { readonly isOpen: Signal<boolean> }) {
  return (
    <Button class="quiet tools" aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
      Tools
    </Button>
  );
}

export const RunAll = ({ model }: LessonProps) => (
  <Button class="run-all" onClick={() => model.runAll()}>
    {translate("Run all")}
  </Button>
);

/** The other actions that apply to the whole lesson. */
export function Toolbar({ model, isListOpen }: Props) {
  const { runner } = model;
  const isBusy = runner.status.value === "busy";
  const bar = useRef<HTMLDivElement>(null);
  useToolbarKeys(bar);
  return (
    <div class="toolbar" role="toolbar" aria-label="Run this lesson" data-busy={isBusy} ref={bar}>
      <BringUpToDate model={model} />
      <Interrupt model={model} />
      <Button onClick={() => void runner.restart()}>
        Restart<span class="spare"> kernel</span>
      </Button>
      <Button class="quiet" onClick={() => model.clearOutputs()}>
        Clear outputs
      </Button>
      {model.isOwn ? <NotebookFile model={model} /> : <Reset model={model} />}
      <Button class="quiet" onClick={() => location.assign(earlierCopyUrl(model.slug, latestCopy))}>
        Backups
      </Button>
      <Button
        class="keys"
        onClick={() => (isListOpen.value = true)}
        aria-label="Keyboard shortcuts"
        title="Keyboard shortcuts (?)"
      >
        ?
      </Button>
    </div>
  );
}

export function Interrupt({ model: { runner } }: LessonProps) {
  const isBusy = runner.status.value === "busy";
  // A disabled button would lose the focus when the cell ends.
  return (
    <Button
      class="interrupt"
      aria-disabled={!isBusy}
      onMouseDown={keepFocus}
      onClick={() => isBusy && void runner.interrupt()}
      title={`From anywhere: ${interruptShortcut}`}
    >
      {translate("Interrupt")}
    </Button>
  );
}

/** The reset button. Its confirmation opens below the toolbar, so that the other buttons do not move. */
function Reset({ model }: LessonProps) {
  const [isAsking, setIsAsking] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  const close = () => {
    setIsAsking(false);
    button.current?.focus({ preventScroll: true });
  };
  const reset = () => {
    close();
    model
      .reset()
      .catch((error: Error) => (model.message.value = `The lesson was not reset: ${error.message}`));
  };
  return (
    <span class="reset" onKeyDown={({ key }) => key === "Escape" && isAsking && close()}>
      <button
        type="button"
        class="button quiet"
        ref={button}
        aria-expanded={isAsking}
        onClick={() => setIsAsking(!isAsking)}
      >
        Reset<span class="spare"> lesson</span>
      </button>
      {isAsking && (
        <span class="ask" role="group" aria-label="Reset this lesson?">
          <span>Restore the original lesson? Your version will be backed up.</span>
          <Button class="danger" onClick={reset}>
            Reset
          </Button>
          <Button onClick={close}>Keep working</Button>
        </span>
      )}
    </span>
  );
}

/** A button that reruns all cells with stale outputs. */
function BringUpToDate({ model }: LessonProps) {
  const count = model.cells.value.filter((cell) => cell.kind === "code" && staleReason(cell)).length;
  if (count === 0) return null;
  return (
    <Button onClick={() => model.bringUpToDate()}>
      Update {count}
      <span class="spare"> {pluralise(count, "output")}</span>
    </Button>
  );
}

/**
 * Implements the ARIA toolbar pattern with a roving tabindex: Tab reaches the most recently used button, and the arrow
 * keys, Home and End move between buttons. Buttons in a nested group keep their normal tab order.
 */
function useToolbarKeys(toolbar: RefObject<HTMLElement | null>): void {
  useListeners((signal) => {
    const bar = toolbar.current;
    if (!bar) return;
    let latest: Element | null = null;
    const buttons = () =>
      [...bar.querySelectorAll("button")].filter(
        (button) => button.closest("[role]") === bar && button.checkVisibility(),
      );
    const setTabStop = (): void => {
      const all = buttons();
      const stop = all.find((button) => button === latest) ?? all[0];
      for (const button of all) button.tabIndex = button === stop ? 0 : -1;
    };
    const press = (event: KeyboardEvent): void => {
      const all = buttons();
      const index = all.findIndex((button) => button === event.target);
      const next = { ArrowRight: index + 1, ArrowLeft: index - 1, Home: 0, End: -1 }[event.key];
      if (index === -1 || next === undefined) return;
      event.preventDefault();
      // Wrap around at either end.
      all.at(next % all.length)?.focus();
    };
    const enter = ({ target }: FocusEvent): void => {
      latest = target as Element;
      setTabStop();
    };
    // Buttons are added and removed, and some are hidden when they lose the focus.
    const observer = new MutationObserver(setTabStop);
    observer.observe(bar, { childList: true, subtree: true });
    setTabStop();
    signal.addEventListener("abort", () => observer.disconnect());
    bar.addEventListener("keydown", press, { signal });
    bar.addEventListener("focusin", enter, { signal });
    bar.addEventListener("focusout", setTabStop, { signal });
  }, []);
}
