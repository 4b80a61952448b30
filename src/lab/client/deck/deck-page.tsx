/** A lesson as slides. The page reads the lecturer's copy once, and has nothing with which to save it. */
import { effect, useSignal } from "@preact/signals";
import { useEffect, useMemo, useRef } from "preact/hooks";
import { shownOn, type Slide } from "../../shared/deck/slide.ts";
import { lessonUrl, sectionAt } from "../address.ts";
import { Knobs } from "../lesson/knobs.tsx";
import type { CodeCellModel } from "../model/cell.ts";
import { knobsIn } from "../outputs/declared-knobs.ts";
import { isPrinting, printWhenDrawn } from "../outputs/printing.ts";
import { useListeners } from "../ui/hooks.ts";
import { BarePage, LoadError, useHost, useLoaded } from "../ui/loading.tsx";
import { OnScreen } from "./canvas.tsx";
import { joinScreen } from "./channel.ts";
import { Clicker } from "./clicker.ts";
import { keyHandler, type Command } from "./keys.ts";
import { openNotes } from "./notes.tsx";
import { openDeck } from "./open.ts";
import { roomPoll } from "./poll.tsx";
import { SlideBody, type Material } from "./slide-view.tsx";
import type { Talk } from "./talk.ts";
import { Line } from "./words.tsx";
import "../style/deck.css";

interface DeckProps {
  readonly talk: Talk;
  readonly material: Material;
}

export function DeckPage({ slug }: { readonly slug: string }) {
  const host = useHost();
  const { state, retry } = useLoaded(() => openDeck(host, slug), slug);
  if (state.kind === "ready") return <Deck {...state.value} />;
  return (
    <BarePage>{state.kind === "failed" && <LoadError message={state.message} retry={retry} />}</BarePage>
  );
}

/** In a workshop, the deck is in a frame of the projector's page. */
const isProjected = (): boolean => window.frameElement !== null;

function Deck({ talk, material }: DeckProps) {
  const { slide, clicker } = talk.visit.value;
  const { send, showNotes, problem } = useCommands(talk, material);
  useEffect(() => prepareKnobs(talk, material), [slide, talk.hasBegun.value]);
  useEffect(() => () => material.knobRuns.close(), []);
  const cell = cellWithKnobs(slide, material);
  const status = roomPoll.value?.status ?? clicker.status.value;
  return (
    <main class="deck" data-blank={talk.isBlank} data-projected={isProjected()}>
      <OnScreen>
        <section
          class="slide"
          aria-roledescription="slide"
          aria-label={talk.cue.position}
          data-slide={slide.id}
        >
          <SlideBody key={clicker.key} {...material} {...{ slide, clicker }} />
          <footer>
            <span>{talk.cue.position}</span>
            {cell ? <Knobs cell={cell} knobRuns={material.knobRuns} /> : <Line text={slide.title} />}
            <span role="status" aria-busy={status.endsWith("…")}>
              {problem.value ?? status}
            </span>
            {!isProjected() && (
              <nav aria-label="Slides">
                <button type="button" aria-label="Back" onClick={() => send({ kind: "press", by: -1 })}>
                  ◀
                </button>
                <button type="button" aria-label="Forward" onClick={() => send({ kind: "press", by: 1 })}>
                  ▶
                </button>
                <button type="button" onClick={showNotes}>
                  Notes
                </button>
                <button type="button" onClick={() => void printWhenDrawn()}>
                  Print
                </button>
                <a href={`${lessonUrl(talk.lesson)}#cell:${slide.cell}`}>Lesson</a>
              </nav>
            )}
          </footer>
        </section>
      </OnScreen>
      {/* The first formula loads KaTeX, which printing could not wait for. */}
      <div hidden>{useMemo(() => JSON.stringify(talk.slides).includes("$"), []) && <Line text="$1$" />}</div>
      {isPrinting.value && (
        <Pages slides={talk.slides.filter(({ isHidden }) => !isHidden)} material={material} />
      )}
    </main>
  );
}

/** Connects the talk to the keys, the address bar, the notes and the instructor's page. */
function useCommands(talk: Talk, material: Material) {
  const problem = useSignal<string | null>(null);
  const notes = useRef<Window | null>(null);
  const send = useMemo(
    () => (isProjected() ? joinProjector(talk) : (command: Command) => void talk.run(command)),
    [talk],
  );
  const showNotes = (): void => {
    if (notes.current?.closed === false) return notes.current.focus();
    notes.current = openNotes(
      talk,
      onKey,
      () => talk.next && <Still slide={talk.next} material={material} />,
    );
    problem.value = notes.current ? null : "Allow pop-ups for this page to see the notes.";
  };
  const onKey = keyHandler((command) => (command.kind === "notes" ? showNotes() : send(command)));
  useListeners(
    (signal) => {
      addEventListener("keydown", onKey, { capture: true, signal });
      addEventListener("keydown", printOnKey, { signal });
      addEventListener("hashchange", () => talk.open(sectionAt(location.hash)), { signal });
      signal.addEventListener(
        "abort",
        talk.visit.subscribe(({ slide }) => history.replaceState(history.state, "", `#${slide.id}`)),
      );
    },
    [talk],
  );
  return { send, showNotes, problem };
}

/** The browser's own shortcut would not wait for the charts and the fonts. */
function printOnKey(event: KeyboardEvent): void {
  if (event.key !== "p" || !(event.ctrlKey || event.metaKey)) return;
  event.preventDefault();
  void printWhenDrawn();
}

function joinProjector(talk: Talk): (command: Command) => void {
  const { post, send } = joinScreen((message) => {
    if (message.kind === "instructor" && message.isOpen) post({ kind: "cue", cue: talk.cue });
    if (message.kind === "open") talk.open(message.anchor);
    if (message.kind === "poll") roomPoll.value = message.poll;
    if (message.kind !== "turn" || message.command.kind === "blank") return;
    const { command, bounds } = message;
    if (!talk.run(command, bounds) && "by" in command) post({ kind: "edge", by: command.by });
  });
  effect(() => post({ kind: "cue", cue: talk.cue }));
  return send;
}

/** A borrowed figure stays as it is stored. */
function cellWithKnobs(slide: Slide, { cells }: Material): CodeCellModel | undefined {
  const id = shownOn(slide, "output")?.cell;
  const cell = cells.get(id ?? "");
  return cell?.kind === "code" && cell.id === id && knobsIn(cell.outputs.peek().outputs).length > 0
    ? cell
    : undefined;
}

/** Runs the next cell that has knobs in advance, so that its switch responds at once. */
function prepareKnobs({ slides, visit, hasBegun }: Talk, material: Material): void {
  // Opening a notebook must run none of its cells.
  if (!hasBegun.peek()) return;
  const index = slides.indexOf(visit.peek().slide);
  const cell = slides
    .slice(index, index + 2)
    .map((slide) => cellWithKnobs(slide, material))
    .find(Boolean);
  if (cell) void material.knobRuns.prepare(cell);
}

interface StillProps {
  readonly slide: Slide;
  readonly material: Material;
  readonly position?: string;
}

/** A slide that takes no keys and shows no answer. */
function Still({ slide, material, position }: StillProps) {
  const clicker = useMemo(() => new Clicker("paper"), [slide]);
  return (
    <section class="slide">
      <SlideBody key={clicker.key} {...material} {...{ slide, clicker }} />
      <footer>
        <span>{position}</span>
        <Line text={slide.title} />
      </footer>
    </section>
  );
}

/** Every slide on a page of its own. */
const Pages = ({ slides, material }: { readonly slides: readonly Slide[]; readonly material: Material }) => (
  <div class="pages">
    {slides.map((slide, index) => (
      <Still key={slide.id} {...{ slide, material }} position={`${index + 1} / ${slides.length}`} />
    ))}
  </div>
);
