/** A colour code, another escape sequence, a control character, or a letter with its combining marks. */
// oxlint-disable-next-line no-control-regex -- these are what a terminal obeys.
const parts = /\u001b\[([\d;]*)([A-Za-z])|[\r\b]|[^\r\b]\p{M}*/gu;

/** A character on the screen, with its active colour codes. */
interface ScreenCell {
  readonly character: string;
  readonly colours: string;
}

/**
 * Applies carriage returns and backspaces as a terminal would, so that later text overwrites earlier text. Colour codes
 * are preserved.
 */
export function overwriteLines(text: string): string {
  if (!/[\r\b]/.test(text)) return text;
  let colours = "";
  const lines = text.replaceAll(/\r+\n/g, "\n").split("\n");
  return lines
    .map((line) => {
      const screen = new Line(colours);
      for (const [part, numbers, command] of line.matchAll(parts)) screen.apply(part, numbers ?? "", command);
      const shown = /[\r\b]/.test(line) ? screen.toString() : line;
      ({ colours } = screen);
      return shown;
    })
    .join("\n");
}

/** One line of the screen, with a cursor. */
class Line {
  readonly #initialColours: string;
  #cells: ScreenCell[] = [];
  #cursor = 0;
  colours: string;

  constructor(colours: string) {
    this.#initialColours = colours;
    this.colours = colours;
  }

  apply(part: string, numbers: string, command: string | undefined): void {
    if (part === "\r") this.#cursor = 0;
    else if (part === "\b") this.#cursor = Math.max(0, this.#cursor - 1);
    else if (command === "m") this.colours = /^0?$/.test(numbers) ? "" : this.colours + part;
    else if (command === "K") this.#erase(numbers);
    else if (command === undefined) this.#write(part);
  }

  #write(character: string): void {
    this.#cells[this.#cursor] = { character, colours: this.colours };
    this.#cursor += 1;
  }

  /** `K` erases from the cursor on, `1K` up to the cursor, `2K` the whole line. */
  #erase(numbers: string): void {
    const blanks = (length: number): ScreenCell[] =>
      Array.from({ length }, () => ({ character: " ", colours: "" }));
    if (numbers === "1") this.#cells.splice(0, this.#cursor + 1, ...blanks(this.#cursor + 1));
    else if (numbers === "2") this.#cells = blanks(this.#cursor);
    else this.#cells.length = Math.min(this.#cells.length, this.#cursor);
  }

  toString(): string {
    let text = "";
    let activeColours = this.#initialColours;
    const change = (colours: string): void => {
      if (colours !== activeColours) text += (activeColours === "" ? "" : "\u001b[0m") + colours;
      activeColours = colours;
    };
    for (const { character, colours } of this.#cells) {
      change(colours);
      text += character;
    }
    change(this.colours);
    return text;
  }
}
