import { signal } from "@preact/signals";
import { describeSlide, findSlide, shownOn, type Slide } from "../../shared/deck/slide.ts";
import type { Bounds, Cue } from "./channel.ts";
import { Clicker } from "./clicker.ts";
import type { Command, Direction } from "./keys.ts";

/** One showing of a deck: the slide on the screen, and what a command does to it. Nothing in it is ever saved. */
export class Talk {
  readonly lesson: string;
  readonly slides: readonly Slide[];
  /** Each visit to a slide has a clicker of its own, and starts afresh. */
  readonly visit;
  readonly isBlank = signal(false);

  /** @param slides at least one. */
  constructor(lesson: string, slides: readonly Slide[], anchor: string | null) {
    this.lesson = lesson;
    this.slides = slides;
    this.visit = signal({ slide: this.#find(anchor), clicker: new Clicker("start") });
  }

  open(anchor: string | null): void {
    this.#show(this.#find(anchor), "start");
  }

  /** @returns false if the command would have left the bounds or the deck, and so did nothing. */
  run(command: Command, bounds?: Bounds): boolean {
    const { slide, clicker } = this.visit.peek();
    const wasBlank = this.isBlank.peek();
    this.isBlank.value = command.kind === "blank" && !wasBlank;
    if (command.kind === "blank" || wasBlank) return true;
    if (command.kind === "choose") {
      const round = this.slides.find(
        (one) => one.title === slide.title && shownOn(one, "round")?.round === Number(command.key) - 1,
      );
      if (round) this.#show(round, "start");
      else clicker.choose(command.key);
      return true;
    }
    if (command.kind === "press" && clicker.press(command.by)) return true;
    const next = this.#neighbour(command.by, bounds?.asked);
    if (next === undefined || (bounds && !isWithin(next, slide, bounds))) return false;
    this.#show(next, command.kind === "press" && command.by < 0 ? "end" : "start");
    return true;
  }

  get cue(): Cue {
    const { slide } = this.visit.value;
    const next = this.#neighbour(1);
    const counted = this.slides.filter((one) => !one.isHidden || one === slide);
    return {
      lesson: this.lesson,
      position: `${counted.indexOf(slide) + 1} / ${counted.length}`,
      title: slide.title,
      headings: slide.headings,
      notes: slide.notes,
      poll: shownOn(slide, "poll")?.cell ?? null,
      next: next ? { title: next.title, description: describeSlide(next) } : null,
    };
  }

  #find(anchor: string | null): Slide {
    return this.slides[anchor ? findSlide(this.slides, anchor) : 0] ?? this.slides[0]!;
  }

  #neighbour(by: Direction, skippedCells: readonly string[] = []): Slide | undefined {
    const { slide } = this.visit.peek();
    const index = this.slides.indexOf(slide);
    const ahead = by > 0 ? this.slides.slice(index + 1) : this.slides.slice(0, index).toReversed();
    return ahead.find(
      (one) =>
        (!one.isHidden || one.title === slide.title) &&
        !skippedCells.includes(shownOn(one, "poll")?.cell ?? ""),
    );
  }

  #show(slide: Slide, opensAt: "start" | "end"): void {
    this.visit.value = { slide, clicker: new Clicker(opensAt) };
  }
}

const isWithin = ({ headings }: Slide, from: Slide, { section, until }: Bounds): boolean =>
  (section === "" || headings.includes(section)) &&
  (!headings.includes(until) || from.headings.includes(until));
