type Press = Pick<KeyboardEvent, "key" | "code" | "ctrlKey" | "metaKey" | "altKey" | "shiftKey">;

/** The maximum time between the two keys of a sequence such as `d d`. */
const sequenceMs = 800;

/** The name of a keystroke as used in commands: `Shift-Enter`, `Ctrl-s`, `M` or `?`. On a Mac, ⌘ counts as Ctrl. */
export function nameOf({ key, code, ctrlKey, metaKey, altKey, shiftKey }: Press): string {
  const plain = characterOf(key, code, altKey);
  const isCharacter = plain.length === 1;
  // Ignore Caps Lock, and express Shift through the character's case.
  const name = !isCharacter ? plain : shiftKey ? plain.toUpperCase() : plain.toLowerCase();
  const modifiers = [
    (ctrlKey || metaKey) && "Ctrl",
    altKey && "Alt",
    shiftKey && !isCharacter && "Shift",
  ].filter((each) => each !== false);
  return [...modifiers, name].join("-");
}

/** Falls back to the key's Latin letter or full stop on non-Latin layouts, and when Alt produces a special character. */
function characterOf(key: string, code: string, isAlt: boolean): string {
  const letter = code === "Period" ? "." : /^Key([A-Z])$/.exec(code)?.[1];
  const isLatin = key.length > 1 || /^[ -~]$/.test(key);
  return letter !== undefined && (isAlt || !isLatin) ? letter : key;
}

/**
 * Whether the keystroke belongs to an input method, like the Enter that confirms a Japanese word. Safari ends the
 * composition before it reports that key, which only the key code 229 then identifies.
 */
export const isComposing = (event: { readonly isComposing: boolean; readonly keyCode: number }): boolean =>
  event.isComposing || event.keyCode === 229;

/** Whether this is one of a Mac's dead keys, such as ⌥I. In an editor they have the key code 229 too. */
export const isOptionAccent = (event: Pick<KeyboardEvent, "key" | "altKey" | "isComposing">): boolean =>
  event.key === "Dead" && event.altKey && !event.isComposing;

/** Recognises commands of two keys, such as `d d`. */
export class KeySequence {
  #before: { readonly name: string; readonly at: number } | null = null;

  /**
   * Records a keystroke and returns the command that it completes, if any.
   *
   * @param at the keystroke's timestamp, in milliseconds.
   * @param find looks up a command by its key sequence.
   */
  press<Command>(name: string, at: number, find: (keys: string) => Command | undefined): Command | undefined {
    const before = this.#before && at - this.#before.at < sequenceMs ? this.#before.name : null;
    const command = (before === null ? undefined : find(`${before} ${name}`)) ?? find(name);
    this.#before = command === undefined ? { name, at } : null;
    return command;
  }
}

/** Where the focus is: in a cell's editor, elsewhere in a cell, elsewhere on the page, or in another text field. */
type Focus = "editor" | "cell" | "page" | "field";

/** A keyboard command. Both the key handler and the shortcuts dialog are generated from these. */
export interface Command<Context> {
  /**
   * Alternative shortcuts. A space separates the keys of a sequence. Plain characters do not trigger while editing
   * text.
   */
  readonly keys: readonly string[];
  readonly description: string;
  readonly where: readonly Focus[];
  readonly run: (context: Context) => void;
}

export const anywhere: readonly Focus[] = ["editor", "cell", "page", "field"];
/** Where plain characters are commands rather than text. */
export const commandMode: readonly Focus[] = ["cell", "page"];

/** Whether the keystroke is ordinary text input. */
export const isText = (name: string, focus: Focus): boolean =>
  name.length === 1 && (focus === "editor" || focus === "field");

/** Elements that use these keys themselves. */
const controls = "a, button, summary, input, .diagram, .player, [role=slider], [role=button]";
const controlKeys = /^(Enter| |Arrow\w+)$/;

/** Fields that take text. Sliders, radio buttons and checkboxes are excluded, so that shortcuts work on them. */
const fields =
  "input:not([type=radio], [type=range], [type=checkbox]), textarea, select, dialog, [contenteditable=true]";

export function focusOf(target: EventTarget | null): Focus {
  if (!(target instanceof Element)) return "page";
  const cell = target.closest("[data-cell]");
  if (target.closest(".cm-content")) return cell ? "editor" : "field";
  if (target.closest(fields)) return "field";
  return cell ? "cell" : "page";
}

/** Whether the focused control handles this key itself. */
export function isKeyOfControl(event: KeyboardEvent): boolean {
  const { key, shiftKey, ctrlKey, metaKey, altKey } = event;
  return (
    !(shiftKey || ctrlKey || metaKey || altKey) &&
    controlKeys.test(key) &&
    // `composedPath` also looks inside the shadow roots of diagrams and players.
    event.composedPath().some((target) => target instanceof Element && target.matches(controls))
  );
}
