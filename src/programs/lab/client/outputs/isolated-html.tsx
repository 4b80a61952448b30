import { useLayoutEffect, useMemo, useRef, useEffect, useState } from "preact/hooks";
import { type Playback, judgedStyle, runsStyle, verdictStyle } from "../../../../course/figures/index.ts";
import { mountPlayer } from "../player/mount.tsx";
import { sanitize } from "./sanitize.ts";
import { frameAddress } from "../address.ts";
import { useIsNear } from "../ui/hooks.ts";
import { FrameQueue } from "./frame-queue.ts";
import { Button } from "../ui/controls.tsx";

/** The course's own style sheets: what somebody else's notebook brings is not among them. */
const sheet = new CSSStyleSheet();
sheet.replaceSync(
  `:host { display: block; } a { color: var(--accent); } ${verdictStyle}${judgedStyle}${runsStyle}`,
);
const known = new Set([verdictStyle, judgedStyle, runsStyle]);

/** Whether an output has a run to step through. */
export const hasPlayer = (html: string): boolean => html.includes('<div class="paxoslab-player">');

/** An output of the course with its players: drawn in the page itself, without the scripts that it brings for other pages. */
export function CourseHtml({ html }: { readonly html: string }) {
  const host = useRef<HTMLDivElement>(null);
  const { text, playbacks } = useMemo(() => withoutPlayers(html), [html]);
  useLayoutEffect(() => {
    if (text === null) return;
    const root = host.current!.shadowRoot ?? host.current!.attachShadow({ mode: "open" });
    root.adoptedStyleSheets = [sheet];
    root.innerHTML = text;
    for (const [place, element] of root.querySelectorAll<HTMLElement>(".player-place").entries()) {
      const playback = playbacks[place];
      if (playback) mountPlayer(element, { playback });
    }
  }, [text, playbacks]);
  return text === null ? <FramedHtml html={html} /> : <div class="html of-course" ref={host} />;
}

/** The places of the runs in an output that is drawn. */
export const playersIn = (output: Element): readonly HTMLElement[] => [
  ...(output.shadowRoot?.querySelectorAll<HTMLElement>(".player-place") ?? []),
];

interface Parts {
  /** Safe to draw; null if it would not look as it was meant to. */
  readonly text: string | null;
  readonly playbacks: readonly Playback[];
}

function withoutPlayers(html: string): Parts {
  // What is parsed in a template runs and loads nothing.
  const template = document.createElement("template");
  template.innerHTML = html;
  const playbacks: Playback[] = [];
  for (const element of template.content.querySelectorAll(".paxoslab-player")) {
    const json = element.querySelector('script[type="application/json"]')?.textContent ?? "";
    playbacks.push(JSON.parse(json) as Playback);
    const place = document.createElement("div");
    place.className = "player-place";
    element.replaceWith(place);
  }
  for (const style of template.content.querySelectorAll("style"))
    if (known.has(style.textContent)) style.remove();
  const safe = sanitize(template.innerHTML, "apart");
  return { text: safe.isWhole ? safe.html : null, playbacks };
}

interface FrameMessage {
  readonly ready?: boolean;
  readonly height?: number;
}

const frameQueue = new FrameQueue();

/** HTML with scripts, in a frame whose origin is its own: it can draw, and reach nothing of the lab. */
export function FramedHtml({ html }: { readonly html: string }) {
  const place = useRef<HTMLDivElement>(null);
  const isNear = useIsNear(place);
  const [state, setState] = useState<"waiting" | "running" | "stopped">("waiting");
  const frame = useRef({
    start: () => setState("running"),
    pause: () => setState("waiting"),
    stop: () => setState("stopped"),
  }).current;
  const begin = () => {
    frameQueue.enter(frame);
    return () => {
      frameQueue.leave(frame);
      frame.pause();
    };
  };
  useEffect(() => (isNear ? begin() : undefined), [isNear, html]);
  return (
    <div class="frame-place" ref={place}>
      {state === "running" && (
        <Frame
          key={html}
          html={html}
          loaded={() => frameQueue.loaded(frame)}
          shown={() => frameQueue.shown(frame)}
        />
      )}
      {state === "stopped" && (
        <p class="plain">
          A script in this output did not come to an end, so it was stopped.{" "}
          <Button onClick={begin}>Start it again</Button>
        </p>
      )}
    </div>
  );
}

interface FrameProps {
  readonly html: string;
  readonly loaded: () => void;
  readonly shown: () => void;
}

function Frame({ html, loaded, shown }: FrameProps) {
  const frame = useRef<HTMLIFrameElement>(null);
  const [height, setHeight] = useState(80);
  const show = () => frame.current?.contentWindow?.postMessage({ html }, "*");
  // Before the frame can be there: a fast frame must not say that it is ready to nobody.
  useLayoutEffect(() => {
    const hear = (event: MessageEvent<FrameMessage>) => {
      const target = frame.current?.contentWindow;
      if (!target || event.source !== target) return;
      if (event.data.ready) {
        loaded();
        show();
      }
      if (typeof event.data.height !== "number") return;
      shown();
      setHeight(Math.min(Math.ceil(event.data.height), 4000));
    };
    addEventListener("message", hear);
    return () => removeEventListener("message", hear);
  }, []);
  return (
    <iframe
      ref={frame}
      class="framed"
      src={frameAddress}
      onLoad={show}
      sandbox="allow-scripts"
      title="Output drawn by the cell"
      style={{ height: `${height}px` }}
    />
  );
}
