/** The lecturer's notes, for the second window and for the instructor's page. */
import { signal } from "@preact/signals";
import { render, type ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Cue } from "./channel.ts";
import { Line, Prose } from "./words.tsx";

interface NotesProps {
  readonly cue: Cue;
  /** A drawing of the next slide, which replaces its title. */
  readonly children?: ComponentChildren;
}

export const Notes = ({ cue: { position, title, notes, next }, children }: NotesProps) => (
  <div class="slide-notes">
    <h2>
      <span class="soft">{position}</span> <Line text={title} />
    </h2>
    <Prose text={notes.join("\n\n")} />
    <div class="next-slide">
      <strong>Next:</strong> {next === null ? "the end." : (children ?? <Line text={next} />)}
    </div>
  </div>
);

function Clock({ began }: { readonly began: number }) {
  const [now, setNow] = useState(Date.now);
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), 1_000);
    return () => clearInterval(timer);
  }, []);
  const seconds = Math.floor((now - began) / 1_000);
  return (
    <p class="talk-time" role="timer">
      <strong>
        {Math.floor(seconds / 60)}:{String(seconds % 60).padStart(2, "0")}
      </strong>{" "}
      elapsed · {new Date(now).toLocaleTimeString([], { timeStyle: "short" })}
    </p>
  );
}

/**
 * Opens a blank window, into which this page renders the notes, so that there is no second deck to keep in step.
 *
 * @returns null if the browser has blocked the window.
 */
export function openNotes(
  talk: { readonly cue: Cue },
  onKey: (event: KeyboardEvent) => void,
  drawNext: () => ComponentChildren,
): Window | null {
  const notes = open("", "_blank", "popup,width=720,height=760");
  if (notes === null) return null;
  const { head, body, documentElement } = notes.document;
  notes.document.title = `Notes · ${document.title}`;
  documentElement.lang = "en";
  for (const { href } of document.querySelectorAll<HTMLLinkElement>("link[rel=stylesheet]"))
    head.append(Object.assign(notes.document.createElement("link"), { rel: "stylesheet", href }));
  // A slide measures itself as it is drawn, so it is drawn again when this window's styles and fonts arrive.
  const loads = signal(0);
  head.addEventListener("load", () => loads.value++, { capture: true });
  notes.document.fonts.addEventListener("loadingdone", () => loads.value++);
  const began = Date.now();
  const Page = () => (
    <main class="notes-window">
      <Clock began={began} />
      <Notes cue={talk.cue}>
        <div key={loads.value} class="preview" inert>
          {drawNext()}
        </div>
      </Notes>
    </main>
  );
  render(<Page />, body);
  notes.addEventListener("keydown", onKey);
  notes.addEventListener("pagehide", () => render(null, body));
  addEventListener("pagehide", () => notes.close());
  return notes;
}
