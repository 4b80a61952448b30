import { slugger, titlesIn } from "../../../kernel/ipynb/browser.ts";
import { countWords, maxWords, paged, type Block } from "./prose.ts";
import type { Content, Slide } from "./slide.ts";

type Open = Omit<Slide, "notes" | "content"> & { readonly notes: string[]; content: Content };

/** A deck under construction. It gives each slide its place in the lesson, and the prose around it as notes. */
export class Draft {
  readonly slides: Open[] = [];
  readonly #slugFor = slugger();
  readonly #counts = new Map<string, number>();
  #headings: readonly (Block & {
    readonly slug: string;
    readonly cell: string;
    readonly isSkipped: boolean;
  })[] = [];
  #cell = "";
  #passedCells: string[] = [];
  #notes: string[] = [];
  #isBare = false;

  get title(): string {
    return this.#headings.at(-1)?.text ?? "";
  }

  /** Whether the section is for readers only. */
  get isLeftOut(): boolean {
    return this.#headings.some(
      ({ level, text }) => level === 2 && /^(Further reading|Exercises)$/.test(text),
    );
  }

  /** The latest slide, unless a heading has come since. */
  get last(): Open | undefined {
    return this.#isBare ? undefined : this.slides.at(-1);
  }

  beginCell(id: string): void {
    this.#cell = id;
    this.#passedCells.push(id);
  }

  /** @param isSkipped whether the heading is to stay off the screen, unless later cells give it slides. */
  beginHeading(heading: Block, isSkipped: boolean): void {
    this.endHeading(heading.level);
    // The page derives its anchors from the plain text.
    const slug = this.#slugFor(titlesIn(`# ${heading.text}`)[0]?.title ?? "");
    const outer = this.#headings.filter(({ level }) => level < heading.level);
    this.#headings = [...outer, { ...heading, slug, cell: this.#cell, isSkipped }];
    this.#isBare = true;
  }

  /** Prose introduces the next slide, except at the end of its heading. A heading without any slide becomes one. */
  endHeading(nextLevel = 0): void {
    const heading = this.#headings.at(-1);
    const isIntroduction = heading !== undefined && heading.level < nextLevel;
    if (this.#isBare && !isIntroduction)
      this.add({ kind: "title", question: null }, heading!.cell, heading!.isSkipped);
    this.last?.notes.push(...this.#takeNotes(this.last));
  }

  /** The first paragraph after a figure is about that figure, even if it also leads to the next slide. */
  note(paragraph: string): void {
    if (this.#notes.length === 0 && this.last?.content.kind === "output") this.last.notes.push(paragraph);
    this.#notes.push(paragraph);
  }

  add(content: Content, cell = this.#cell, isHidden = false): void {
    const nth = (this.#counts.get(cell) ?? 0) + 1;
    this.#counts.set(cell, nth);
    this.slides.push({
      id: nth === 1 ? `cell:${cell}` : `cell:${cell}/${nth}`,
      cell,
      title: this.title,
      headings: this.#headings.map(({ slug }) => slug),
      passedCells: this.#passedCells.splice(0),
      notes: this.#notes.splice(0),
      isHidden: isHidden || this.isLeftOut,
      content,
    });
    this.#isBare = false;
  }

  /** Sentences join those on the latest slide while it has room. */
  addSentences(sentences: readonly string[]): void {
    const { last } = this;
    const content = last?.cell === this.#cell ? last.content : undefined;
    const isOpen = content?.kind === "points" && content.lead === null && content.start === null;
    if (isOpen && countWords([...content.items, ...sentences].join(" ")) <= maxWords) {
      last!.content = { ...content, items: [...content.items, ...sentences] };
      last!.notes.push(...this.#takeNotes(last!));
    } else
      this.addPages(paged(sentences).map((items) => ({ kind: "points", lead: null, items, start: null })));
  }

  /** The parts of one block, which share its notes. */
  addPages(pages: readonly Content[]): void {
    const notes = [...this.#notes];
    for (const page of pages) {
      this.#notes = [...notes];
      this.add(page);
    }
  }

  #takeNotes({ notes }: Open): readonly string[] {
    return this.#notes.splice(0).filter((paragraph) => !notes.includes(paragraph));
  }
}
