/** What the lecturer can ask of a deck. A clicker sends PageDown and PageUp or arrows, B or a full stop, F5 and Escape. */
export type Command =
  /** The next or previous thing on this slide, or else the neighbouring slide. */
  | { readonly kind: "press"; readonly by: Direction }
  | { readonly kind: "slide"; readonly by: Direction }
  | { readonly kind: "jump"; readonly to: "first" | "last" }
  /** A capital letter picks an answer or a line to strike, and a digit a round of the opening game. */
  | { readonly kind: "choose"; readonly key: string }
  | { readonly kind: "blank" }
  | { readonly kind: "notes" };

export type Direction = 1 | -1;

/** What a key is about to do. */
export interface KeyAction {
  /** Completes “PageDown will …”. */
  readonly words: string;
  readonly act: () => void;
}

const commands: Readonly<Record<string, Command>> = {
  PageDown: { kind: "press", by: 1 },
  ArrowRight: { kind: "press", by: 1 },
  " ": { kind: "press", by: 1 },
  PageUp: { kind: "press", by: -1 },
  ArrowLeft: { kind: "press", by: -1 },
  ArrowDown: { kind: "slide", by: 1 },
  ArrowUp: { kind: "slide", by: -1 },
  Home: { kind: "jump", to: "first" },
  End: { kind: "jump", to: "last" },
  ".": { kind: "blank" },
  B: { kind: "blank" },
  N: { kind: "notes" },
};

/** Null if the key means nothing, or belongs to the browser or to the focused control. */
export function commandOf(event: KeyboardEvent): Command | null {
  const { key, code, altKey, ctrlKey, metaKey, shiftKey } = event;
  if (altKey || ctrlKey || metaKey) return null;
  // The element may be in the window of the notes, so `instanceof` would not know it.
  const { localName = "" } = event.composedPath()[0] as Partial<Element>;
  const isTaken =
    /^(input|select|textarea)$/.test(localName) || (key === " " && /^(button|summary)$/.test(localName));
  if (isTaken && !key.startsWith("Page")) return null;
  // The case of a letter says nothing, because Caps Lock inverts it.
  const name = key.length === 1 ? key.toUpperCase() : key;
  if ((shiftKey ? /^[A-Z1-9]$/ : /^[1-9]$/).test(name)) return { kind: "choose", key: name };
  if (shiftKey && key === " ") return commands["PageUp"]!;
  // A clicker sends the position of a key, to which another keyboard layout gives another character.
  return commands[name] ?? (!shiftKey && (code === "KeyB" || code === "Period") ? { kind: "blank" } : null);
}

/** Passes each command on. F5 fills the screen instead of reloading the page, since a clicker sends it to start a talk. */
export function keyHandler(act: (command: Command) => void): (event: KeyboardEvent) => void {
  return (event) => {
    const command = commandOf(event);
    const isStart = event.key === "F5" && !event.ctrlKey && document.fullscreenEnabled;
    if (command === null && !isStart) return;
    event.preventDefault();
    event.stopPropagation();
    if (command !== null) act(command);
    // In a workshop the deck is in a frame, and the projector's page has to stay around it.
    else
      void (window.frameElement?.ownerDocument ?? document).documentElement
        .requestFullscreen()
        .catch(reportError);
  };
}
