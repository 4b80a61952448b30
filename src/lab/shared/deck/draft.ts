import { slugger, titlesIn } from "../../../kernel/ipynb/browser.ts";
import { fenced, importsOf, pagesOfCode, type Block } from "./prose.ts";
import type { Content, Slide } from "./slide.ts";

export type OpenSlide = Omit<Slide, "notes" | "passedCells" | "content"> & {
  readonly notes: string[];
  readonly passedCells: string[];
  content: Content;
};

/** Gives slides their ids and their headings, as both are met in the order of the notebook. */
export class Outline {
  /** The headings that are in force, the outermost first. */
  headings: readonly (Block & { readonly slug: string })[] = [];
  readonly #slugFor = slugger();
  readonly #counts = new Map<string, number>();
  #title = "";

  /** @param isTitle false if the slides under it are to keep the title that they would have without it. */
  enter(heading: Block, isTitle = true): void {
    if (isTitle) this.#title = heading.text;
    // The page derives its anchors from the plain text.
    const slug = this.#slugFor(titlesIn(`# ${heading.text}`)[0]?.title ?? "");
    this.headings = [...this.headings.filter(({ level }) => level < heading.level), { ...heading, slug }];
  }

  /** The place of the cell's next slide. */
  place(cell: string): Pick<Slide, "id" | "cell" | "title" | "headings"> {
    const nth = (this.#counts.get(cell) ?? 0) + 1;
    this.#counts.set(cell, nth);
    return {
      id: nth === 1 ? `cell:${cell}` : `cell:${cell}/${nth}`,
      cell,
      title: this.#title,
      headings: this.headings.map(({ slug }) => slug),
    };
  }
}

/** A deck under construction. It gives each slide its place in the lesson, and the prose around it as notes. */
export class Draft {
  readonly slides: OpenSlide[] = [];
  readonly #outline = new Outline();
  #cell = "";
  #passedCells: string[] = [];
  #notes: string[] = [];
  /** The latest heading, while it has no slide. */
  #bare: { readonly level: number; readonly cell: string; readonly isSkipped: boolean } | null = null;

  /** Whether the section is for readers only. */
  get isLeftOut(): boolean {
    return this.#outline.headings.some(
      ({ level, text }) => level === 2 && /^(Further reading|Exercises)$/.test(text),
    );
  }

  /** The latest slide, unless a heading has come since. */
  get last(): OpenSlide | undefined {
    return this.#bare ? undefined : this.slides.at(-1);
  }

  beginCell(id: string): void {
    this.#cell = id;
    this.#passedCells.push(id);
  }

  /** @param isSkipped whether the heading is to stay off the screen, unless later cells give it slides. */
  beginHeading(heading: Block, isSkipped: boolean): void {
    this.endHeading(heading.level);
    this.#outline.enter(heading);
    this.#bare = { level: heading.level, cell: this.#cell, isSkipped };
  }

  /**
   * Prose introduces the next slide, except at the end of its heading. A heading without any slide becomes one.
   *
   * @param nextLevel that of the next heading, or 0 at the end of the notebook.
   */
  endHeading(nextLevel = 0): void {
    const bare = this.#bare;
    if (bare && bare.level >= nextLevel) {
      this.add({ kind: "title", question: null }, bare.cell, bare.isSkipped);
      // A link to the cell of the next heading leads to that heading's slides.
      if (nextLevel > 0) this.#passedCells = this.last!.passedCells.splice(-1);
    }
    const { last } = this;
    last?.notes.push(...this.#notes.splice(0).filter((paragraph) => !last.notes.includes(paragraph)));
    last?.passedCells.push(...this.#passedCells.splice(0, this.#passedCells.length - Math.sign(nextLevel)));
  }

  /** The first paragraph after a figure is about that figure, even if it also leads to the next slide. */
  note(paragraph: string): void {
    if (this.#notes.length === 0 && this.last?.content.kind === "output") this.last.notes.push(paragraph);
    this.#notes.push(paragraph);
  }

  /** Code and its results, which belong to the next slide alone. */
  noteCode(...blocks: readonly string[]): void {
    this.#notes.push(...blocks);
  }

  add(content: Content, cell = this.#cell, isHidden = false): void {
    this.slides.push({
      ...this.#outline.place(cell),
      passedCells: this.#passedCells.splice(0),
      notes: this.#notes.splice(0),
      isHidden: isHidden || this.isLeftOut,
      content,
    });
    this.#bare = null;
  }

  /** @param task its statement, if the code is a stub. The empty `solution` waits for the folded text that follows. */
  addListing(code: string, task?: string | null): void {
    if (importsOf(code) !== "") this.noteCode(fenced(importsOf(code), "ts"));
    this.addPages(
      pagesOfCode(code).map((page, nth) => ({
        kind: "listing",
        lead: nth === 0 ? (task ?? null) : null,
        code: page,
        ...(task !== undefined && { solution: "" }),
      })),
    );
  }

  /** The parts of one block, which share its notes. */
  addPages(pages: readonly Content[]): void {
    const notes = [...this.#notes];
    for (const page of pages) {
      this.#notes = [...notes];
      this.add(page);
    }
  }
}
