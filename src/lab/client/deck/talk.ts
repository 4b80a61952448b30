import { signal } from "@preact/signals";
import { findSlide, isPicture, shownOn, type Slide } from "../../shared/deck/slide.ts";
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
  /** Whether the lecturer has given a command. */
  readonly hasBegun = signal(false);
  /** The slides that have been played to their end, so that the room has seen their answers. */
  readonly #played = new Set<Slide>();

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
    this.hasBegun.value = true;
    const wasBlank = this.isBlank.peek();
    this.isBlank.value = command.kind === "blank" && !wasBlank;
    if (command.kind === "blank" || command.kind === "notes" || wasBlank) return true;
    if (command.kind === "choose") {
      const round = this.slides.find(
        (one) => one.title === slide.title && shownOn(one, "round")?.round === Number(command.key) - 1,
      );
      if (round) this.#show(round, "start");
      else clicker.choose(command.key);
      return true;
    }
    if (command.kind === "jump") {
      const outermost = this.#outermost(slide, command.to === "last" ? 1 : -1, bounds);
      if (outermost !== slide) this.#show(outermost, "start");
      return true;
    }
    if (command.kind === "press" && clicker.press(command.by)) return true;
    if (command.kind === "press" && command.by > 0) this.#played.add(slide);
    const next = this.#neighbour(slide, command.by, bounds);
    if (next === undefined) return false;
    const isReturn = command.kind === "press" && command.by < 0;
    this.#show(next, !isReturn ? "start" : this.#played.has(next) ? "end" : "unanswered");
    return true;
  }

  get next(): Slide | undefined {
    return this.#neighbour(this.visit.value.slide, 1);
  }

  get cue(): Cue {
    const { slide } = this.visit.value;
    const counted = this.slides.filter((one) => !one.isHidden || one === slide);
    return {
      lesson: this.lesson,
      position: `${counted.indexOf(slide) + 1} / ${counted.length}`,
      id: slide.id,
      title: headlineOf(slide),
      headings: slide.headings,
      notes: slide.notes,
      poll: shownOn(slide, "poll")?.cell ?? null,
      hasFigure: slide.content.kind === "written" && slide.content.parts.some(isPicture),
      next: this.next ? headlineOf(this.next) : null,
    };
  }

  #find(anchor: string | null): Slide {
    return this.slides[anchor ? findSlide(this.slides, anchor) : 0] ?? this.slides[0]!;
  }

  #neighbour(slide: Slide, by: Direction, bounds?: Bounds): Slide | undefined {
    const index = this.slides.indexOf(slide);
    const ahead = by > 0 ? this.slides.slice(index + 1) : this.slides.slice(0, index).toReversed();
    const next = ahead.find(
      (one) =>
        (!one.isHidden || (slide.isHidden && isInSameSection(one, slide))) &&
        !bounds?.asked.includes(shownOn(one, "poll")?.cell ?? ""),
    );
    return next && (!bounds || isWithin(next, slide, bounds)) ? next : undefined;
  }

  #outermost(from: Slide, by: Direction, bounds?: Bounds): Slide {
    let slide = from;
    for (let next; (next = this.#neighbour(slide, by, bounds));) slide = next;
    return slide;
  }

  #show(slide: Slide, opensAt: Clicker["opensAt"]): void {
    this.visit.value = { slide, clicker: new Clicker(opensAt) };
  }
}

const headlineOf = ({ content, title }: Slide): string =>
  content.kind === "written" ? content.headline : title;

/** The first heading is the notebook's title. */
const isInSameSection = (one: Slide, other: Slide): boolean => one.headings[1] === other.headings[1];

const isWithin = ({ headings }: Slide, from: Slide, { section, until }: Bounds): boolean =>
  (section === "" || headings.includes(section)) &&
  (!headings.includes(until) || from.headings.includes(until));
