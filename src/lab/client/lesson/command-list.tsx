import type { Signal } from "@preact/signals";
import { useLayoutEffect, useRef } from "preact/hooks";
import { lessonCommands, type CommandContext } from "./commands.ts";
import { Button } from "../ui/controls.tsx";
import { focusOf, isComposing, isKeyOfControl, isText, KeySequence, nameOf, isOptionAccent } from "./keys.ts";
import { headerHeight } from "../ui/reading-position.ts";
import { bufferKey, bufferPaste, focusedCell, select } from "./focus.ts";
import { useListeners } from "../ui/hooks.ts";
import { isTermExplained } from "./terms.ts";
import { isMac, keyName } from "../ui/key-names.ts";

/** The dialog that lists the keyboard shortcuts. */
export function CommandList({ isOpen }: { readonly isOpen: Signal<boolean> }) {
  return isOpen.value ? <OpenList close={() => (isOpen.value = false)} /> : null;
}

function OpenList({ close }: { readonly close: () => void }) {
  const dialog = useRef<HTMLDialogElement>(null);
  // A layout effect opens it before the next keystroke. A modal dialog restores the focus when it closes.
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const leave = () => dialog.current?.close();
  return (
    <dialog
      ref={dialog}
      class="command-list"
      aria-labelledby="lab:commands"
      onClose={close}
      onClick={(event) => event.target === dialog.current && leave()}
    >
      <header>
        <h2 id="lab:commands">Keyboard shortcuts</h2>
        <Button onClick={leave}>Close</Button>
      </header>
      <p>
        Press <kbd>Esc</kbd> to leave a cell’s editor. Single letters then act as commands on the selected
        cell, until you press <kbd>{keyName("Enter")}</kbd> to edit it again.
      </p>
      <p>
        It is safe to experiment. <em>Interrupt</em> stops a cell and keeps all variables.{" "}
        <em>Restart kernel</em> clears the variables but keeps your edits. <em>Restore</em> brings back the
        original text of one cell, and <em>Reset lesson</em> that of the whole lesson.
      </p>
      <div class="groups">
        {lessonCommands.map(({ title, commands }) => (
          <section key={title}>
            <h3>{title}</h3>
            <dl>
              {commands.map(({ keys, description }) => (
                <div key={keys.join()}>
                  <dt>
                    <KeyText keys={keys} />
                  </dt>
                  <dd>{description}</dd>
                </div>
              ))}
            </dl>
          </section>
        ))}
      </div>
    </dialog>
  );
}

const names: Readonly<Record<string, string>> = {
  ArrowDown: "↓",
  ArrowUp: "↑",
  Escape: "Esc",
};

/** On a Mac, ⌥ with a letter types a character or an accent, so such a shortcut may leave that in the editor. */
const isAdvertised = (sequence: string): boolean => !(isMac && /^Alt-.$/.test(sequence));

/** Renders a command's alternative shortcuts. */
function KeyText({ keys }: { readonly keys: readonly string[] }) {
  return (
    <>
      {keys.filter(isAdvertised).map((sequence, index) => (
        <span key={sequence}>
          {index > 0 && " or "}
          {partsOf(sequence).map((part, position) => (
            <kbd key={`${position}${part}`}>{names[part] ?? keyName(part)}</kbd>
          ))}
        </span>
      ))}
    </>
  );
}

/** Splits a shortcut into key caps, adding Shift for capitals and `_`. */
function partsOf(sequence: string): readonly string[] {
  return sequence
    .split(" ")
    .flatMap((press) => press.split(/-(?=.)/))
    .flatMap((part) => (part === "_" ? ["Shift", "-"] : /^[A-Z]$/.test(part) ? ["Shift", part] : [part]));
}

const commands = lessonCommands.flatMap((group) => group.commands);

/** Installs the lesson's keyboard shortcuts. */
export function useCommands({
  model,
  spoilers,
  find,
  isListOpen,
}: Omit<CommandContext, "cell" | "isWriting">): void {
  useListeners(
    (signal) => {
      const sequence = new KeySequence();
      const press = (event: KeyboardEvent): void => {
        const { target, key } = event;
        const focus = focusOf(target);
        // ⌥I on a Mac starts an accent, and counts as a shortcut only while there is something to interrupt.
        const isTyping = isOptionAccent(event) ? model.runner.status.peek() !== "busy" : isComposing(event);
        if (isTyping || key === "Shift") return;
        if (bufferKey(event)) return consume(event);
        if (isKeyOfControl(event)) return;
        if (key === "Escape" && (hasPopup(target) || isTermExplained())) return;
        if (isScrolling(event, focus === "cell")) return;
        const name = nameOf(event);
        if (isText(name, focus)) return;
        const command = sequence.press(name, event.timeStamp, (keys) =>
          commands.find((each) => each.keys.includes(keys) && each.where.includes(focus)),
        );
        if (!command) return;
        const cell = focusedCell(model.cells.peek());
        consume(event);
        // Only navigation keys auto-repeat.
        if (event.repeat && !/^(?:(?:Shift-)?Arrow\w+|[jkJK])$/.test(name)) return;
        command.run({ model, spoilers, find, isListOpen, cell, isWriting: focus === "editor" });
      };
      // Listen in the capture phase, before the editors handle the keys.
      addEventListener("keydown", press, { capture: true, signal });
      addEventListener("paste", (event) => bufferPaste(event) && consume(event), { capture: true, signal });
      followSelection(model, signal);
    },
    [model, spoilers, find, isListOpen],
  );
}

/** Ends a selection of several cells when the focus leaves it. In a lesson, Shift-click is left for selecting prose. */
function followSelection({ cells, edits, isOwn }: CommandContext["model"], signal: AbortSignal): void {
  const leave = ({ target }: Event): void => {
    if (focusOf(target) !== "cell" || focusedCell(cells.peek()) !== edits.selection.peek()?.head)
      edits.selection.value = null;
  };
  const click = (event: MouseEvent): void => {
    const id =
      event.target instanceof Element && event.target.closest<HTMLElement>("[data-cell]")?.dataset["cell"];
    const [from, to] = [focusedCell(cells.peek()), cells.peek().find((cell) => cell.id === id)];
    if (!isOwn || !event.shiftKey || !from || !to || from === to) return;
    consume(event);
    edits.select(from, to);
    select(to.id);
  };
  addEventListener("focusin", leave, { signal });
  addEventListener("mousedown", click, { capture: true, signal });
}

function consume(event: Event): void {
  event.preventDefault();
  event.stopPropagation();
}

/** Whether the editor has an open tooltip, which Escape should close before it leaves the editor. */
const hasPopup = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest(".cm-editor")?.querySelector(".cm-tooltip") instanceof Element;

/** Whether an arrow key should scroll the page: when the selected cell extends beyond the viewport, or none is selected. */
function isScrolling({ key, shiftKey, target }: KeyboardEvent, isOnCell: boolean): boolean {
  if (shiftKey) return false;
  if (key !== "ArrowDown" && key !== "ArrowUp") return false;
  const cell = isOnCell && target instanceof Element ? target.closest("[data-cell]") : null;
  if (!cell) return focusOf(target) === "page";
  const { top, bottom } = cell.getBoundingClientRect();
  // Allow one pixel, since positions are fractional.
  return key === "ArrowDown" ? bottom > innerHeight + 1 : top < headerHeight() - 1;
}
