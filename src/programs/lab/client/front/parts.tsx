import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { formatCount, formatList } from "../../../../text/index.ts";
import {
  aboutHtml,
  labParts,
  meetingHtml,
  pitchHtml,
  siteParts,
  type Start,
  describeMeeting,
} from "../../front/text.ts";
import type { LessonSummary } from "../../host/lessons.ts";
import { gameUrl, isSite, sourceUrl, exerciseUrl, lessonUrl } from "../address.ts";
import { followLink } from "../ui/controls.tsx";
import MiniSearch, { type SearchResult } from "minisearch";
import { searchOptions, type Findable } from "../../front/search.ts";
import type { PageHost } from "../../host/host.ts";
import { useHost } from "../ui/loading.tsx";
import type { Time } from "../../../../protocols/core/index.ts";
import { drawMeeting } from "../../front/draw.ts";
import {
  arrivalAt,
  simulateMeeting,
  wards,
  type Intervention,
  type Meeting,
  isBadWeather,
  possibleIntervention,
  type InterventionName,
  stateAt,
} from "../../front/meeting.ts";

const parts = isSite ? siteParts : labParts;

/** Links to the sections of the start page. */
export const PartLinks = () => (
  <nav aria-label="Sections of this page" dangerouslySetInnerHTML={{ __html: parts.links }} />
);

/** The closing sections of the start page, on installing the course and on teaching with it. */
export const Afterword = () => (
  <div class="afterword" dangerouslySetInnerHTML={{ __html: parts.afterword(sourceUrl, gameUrl) }} />
);

interface StoryProps {
  readonly lessons: readonly LessonSummary[];
  readonly start: Start | null;
}

/** The top of the start page: an introduction to the course and an interactive simulation. */
export function FrontStory({ lessons, start }: StoryProps) {
  return (
    <section>
      <div class="hero">
        <div class="pitch" onClick={followLink} dangerouslySetInnerHTML={{ __html: pitchHtml(start) }} />
        <MeetingView />
      </div>
      {start?.hasBegun === false && <div dangerouslySetInnerHTML={{ __html: aboutHtml(lessons) }} />}
    </section>
  );
}

function MeetingView() {
  const container = useRef<HTMLDivElement>(null);
  const html = useMemo(meetingHtml, []);
  useEffect(() => {
    const live = new LiveMeeting(container.current!.querySelector<HTMLElement>(".meeting")!);
    return () => live.stop();
  }, []);
  return <div ref={container} dangerouslySetInnerHTML={{ __html: html }} />;
}

type Found = SearchResult & Findable;

/** The maximum number of search results to show. */
const maxResults = 8;

/** Searches lessons, sections, exercises and glossary terms. The index is loaded on first use. */
export function Find() {
  const host = useHost();
  const loading = useRef<Promise<MiniSearch> | null>(null);
  const [index, setIndex] = useState<MiniSearch | null>(null);
  const [text, setText] = useState("");
  const [problem, setProblem] = useState<string | null>(null);
  const load = async () => {
    try {
      setIndex(await (loading.current ??= loadIndex(host)));
      setProblem(null);
    } catch (error) {
      // Try again on the next keystroke.
      loading.current = null;
      setProblem(`The search index could not be loaded. ${(error as Error).message}`);
    }
  };
  const found = text.trim() === "" || index === null ? [] : (index.search(text) as Found[]);
  return (
    <search class="find-course">
      <label>
        Search lessons, exercises and terms{" "}
        <input
          type="search"
          autocomplete="off"
          onFocus={() => void load()}
          onInput={({ currentTarget }) => {
            void load();
            setText(currentTarget.value);
          }}
        />
      </label>
      <p role="status" class="count">
        {problem ?? (index !== null && text.trim() !== "" ? describeCount(found.length) : "")}
      </p>
      <ul>
        {found.slice(0, maxResults).map((result) => (
          <FoundRow key={result.id} found={result} />
        ))}
      </ul>
    </search>
  );
}

function FoundRow({ found }: { readonly found: Found }) {
  const { kind, title, about } = found;
  const content = (
    <>
      <small>{kind}</small> <strong>{title}</strong> <span>{about}</span>
    </>
  );
  // A plain link causes a full page load, so that the browser scrolls to the section.
  return <li>{kind === "word" ? <div>{content}</div> : <a href={resultUrl(found)}>{content}</a>}</li>;
}

const resultUrl = ({ kind, slug, section }: Findable): string =>
  kind === "exercise" ? exerciseUrl(slug) : lessonUrl(slug) + (section && `#${section}`);

const loadIndex = async (host: PageHost): Promise<MiniSearch> =>
  MiniSearch.loadJSON(await host.searchIndex(), searchOptions);

function describeCount(count: number): string {
  if (count === 0) return "No results. Try another word, or just its first few letters.";
  return count > maxResults ? `${maxResults} of ${count} results` : formatCount(count, "result");
}

/** How long the animation continues after the last event, in microseconds of virtual time. */
const lingerTime = 700_000;
/** With reduced motion, each intervention skips ahead by up to this much virtual time instead of animating. */
const reducedMotionStep = 6_000_000;
/** Caps the time step, so that the simulation pauses while the page is hidden or busy. */
const maxFrameMs = 60;

const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");

/** Animates the start page's simulated Paxos run, and applies the visitor's interventions to it. */
class LiveMeeting {
  readonly #page: HTMLElement;
  readonly #ended = new AbortController();
  #meeting: Meeting = simulateMeeting([]);
  #now: Time = arrivalAt;
  #frame = 0;
  #lastFrame: number | null = null;

  /** @param page the element that `meetingHtml` has written. */
  constructor(page: HTMLElement) {
    this.#page = page;
    page.addEventListener("click", (event) => this.#press(event), { signal: this.#ended.signal });
    this.#resume();
  }

  stop(): void {
    this.#ended.abort();
    cancelAnimationFrame(this.#frame);
  }

  #press({ target }: Event): void {
    const button = target instanceof Element ? target.closest("button") : null;
    const { intervention: name, ward } = button?.dataset ?? {};
    if (name === "again") {
      [this.#meeting, this.#now] = [simulateMeeting([]), 0];
      this.#resume();
    } else if (ward !== undefined) {
      const node = Number(ward);
      this.#intervene({ kind: stateAt(this.#meeting, this.#now).isUp[node] ? "crash" : "restart", node });
    } else if (name !== undefined) {
      const intervention = possibleIntervention(name as InterventionName, this.#meeting, this.#now);
      if (intervention) this.#intervene(intervention);
    }
  }

  #intervene(intervention: Intervention): void {
    // Schedule it just after the current time, so that the part already shown does not change.
    const at = Math.floor(this.#now) + 1;
    this.#now = at;
    this.#meeting = simulateMeeting([...this.#meeting.interventions, { at, intervention }]);
    this.#resume();
  }

  get #end(): Time {
    const last = this.#meeting.interventions.at(-1)?.at ?? 0;
    return Math.max(this.#meeting.endsAt, last) + lingerTime;
  }

  #resume(): void {
    cancelAnimationFrame(this.#frame);
    this.#lastFrame = null;
    if (reducedMotion.matches) this.#now = Math.min(this.#end, this.#now + reducedMotionStep);
    else this.#frame = requestAnimationFrame(this.#step);
    this.#show();
  }

  readonly #step = (time: number): void => {
    const passedMs = Math.min(maxFrameMs, time - (this.#lastFrame ?? time));
    this.#lastFrame = time;
    this.#now = Math.min(this.#end, this.#now + passedMs * 1_000);
    this.#show();
    if (this.#now < this.#end) this.#frame = requestAnimationFrame(this.#step);
  };

  #show(): void {
    const [meeting, now] = [this.#meeting, this.#now];
    const board = this.#find("svg");
    board.innerHTML = drawMeeting(meeting, now, board.clientWidth);
    const { isUp, chosen } = stateAt(meeting, now);
    setText(this.#find("[data-chosen]"), formatList(chosen) || "nothing yet");
    const { head, why, tone } = describeMeeting(meeting, now);
    const caption = this.#find(".told");
    caption.dataset["tone"] = tone;
    setText(caption.querySelector("strong")!, head);
    setText(caption.querySelector("span")!, why);
    for (const button of this.#page.querySelectorAll<HTMLButtonElement>("button")) {
      button.disabled = false;
      const { intervention, ward } = button.dataset;
      if (ward !== undefined) showWard(button, Number(ward), isUp[Number(ward)]!);
      else if (intervention === "weather") press(button, isBadWeather(meeting));
      else if (intervention !== "again") {
        const isPossible = possibleIntervention(intervention as InterventionName, meeting, now) !== null;
        button.setAttribute("aria-disabled", String(!isPossible));
        if (intervention === "propose")
          setText(button, isPossible ? "Add a rival" : "No rival left: press Again");
      }
    }
  }

  #find(selector: string): HTMLElement {
    return this.#page.querySelector<HTMLElement>(selector)!;
  }
}

function showWard(button: HTMLButtonElement, node: number, isUp: boolean): void {
  press(button, !isUp);
  button.title = `${isUp ? "Crash" : "Restart"} ${wards[node]}`;
}

const press = (button: HTMLButtonElement, isPressed: boolean): void =>
  button.setAttribute("aria-pressed", String(isPressed));

/** Skips unchanged text, so that screen readers do not announce it again. */
function setText(element: Element, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
