/** What this system calls its keys. Wherever a shortcut has Ctrl, a Mac has ⌘. */

/** An iPad's keyboard has a Mac's keys. */
export const isMac = /^(?:Mac|iPad|iPhone)/.test(navigator.platform);

const macNames: Readonly<Record<string, string>> = { Ctrl: "⌘", Alt: "⌥", Enter: "Return" };

export const keyName = (key: string): string => (isMac ? (macNames[key] ?? key) : key);

/** A shortcut for use in a sentence: `Ctrl+F`, or `⌘F` on a Mac. */
export const shortcutName = (...keys: readonly string[]): string => keys.map(keyName).join(isMac ? "" : "+");

/** On a Mac, ⌥I is the dead key for a circumflex, and ⌘. is the usual way to cancel. */
export const interruptShortcut = isMac ? shortcutName("Ctrl", ".") : shortcutName("Alt", "I");
