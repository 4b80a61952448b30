import { computed, effect, signal } from "@preact/signals";
import { render } from "preact";
import { useMemo, useState } from "preact/hooks";
import type { CourseLocation, ProjectorView, QuestionSummary } from "../../host/room.ts";
import { locationUrl, exerciseUrl } from "../address.ts";
import { ReadOnlyCode } from "../editor/read-only-code.tsx";
import { GameOnProjector } from "../evening/screens.tsx";
import { OnScreen } from "../deck/canvas.tsx";
import { joinScreen, type Cue } from "../deck/channel.ts";
import { keyHandler } from "../deck/keys.ts";
import { Poll } from "../deck/poll.tsx";
import { useListeners } from "../ui/hooks.ts";
import { Choice, Marked, ResumeTime, TimeLeft } from "./widgets.tsx";
import { follow, HowToJoin } from "./parts.tsx";
import "@fontsource-variable/source-serif-4/opsz.css";
import "@fontsource-variable/source-sans-3/wght.css";
import "@fontsource-variable/jetbrains-mono/wght.css";
import "katex/dist/katex.min.css";
import "../style/base.css";
import "../style/code.css";
import "../style/room.css";
import "../style/instructor.css";
import "../style/deck.css";

/** The projector page follows the instructor automatically. Its key grants access to nothing else. */
const { key, view, problem } = follow<ProjectorView>("projector", "/room/projector", 250);

const cue = signal<Cue | null>(null);

const { post, send, isBlank } = joinScreen((message) => {
  if (message.kind === "instructor" && message.isOpen) post({ kind: "screen", isOpen: true });
  if (message.kind === "instructor" || message.kind === "screen")
    post({ kind: "blank", isBlank: isBlank.value });
  if (message.kind === "turn" && message.command.kind === "blank") isBlank.value = !isBlank.value;
  if (message.kind === "cue") cue.value = message.cue;
});
effect(() => post({ kind: "blank", isBlank: isBlank.value }));

/** The poll, if the slide asks it about a figure. The slide then shows the votes, so that the figure stays in sight. */
const pollOnSlide = computed(() => {
  const [question, slide] = [view.value?.question, cue.value];
  const isOnSlide =
    slide?.hasFigure && slide.lesson === view.value?.place?.slug && slide.lesson === question?.lesson;
  return isOnSlide && slide.poll === question.question ? question : null;
});
effect(() => {
  const question = pollOnSlide.value;
  post({
    kind: "poll",
    poll: question && { choices: question.choices, status: countText(question, view.value!.present) },
  });
});

function countText({ answered }: QuestionSummary, present: number): string {
  return `${answered} of ${Math.max(present, answered)} have answered.`;
}

addEventListener("keydown", keyHandler(send));
addEventListener("pagehide", () => post({ kind: "screen", isOpen: false }));

function Page() {
  const { value } = view;
  return (
    <div class="instructor projector" data-blank={isBlank}>
      {problem.value !== null && (
        <p role="alert" class="trouble">
          {problem.value}
        </p>
      )}
      {value && <Stage view={value} />}
      {value && <Footer {...value} />}
    </div>
  );
}

/** Shows the timer, and how to join for latecomers. */
const Footer = ({ address, code, left, present, place, solved }: ProjectorView) => (
  <footer>
    <span>
      {address.replace(/^http:\/\/|\/$/g, "")} <span class="code">{code}</span>
    </span>
    <span>
      {present} here{place?.kind === "exercise" && `, ${solved} solved`}
    </span>
    <TimeLeft left={left} />
  </footer>
);

/** Shows the current step or an overlay. The slides stay mounted below an overlay, so that they keep their place. */
function Stage({ view }: { readonly view: ProjectorView }) {
  const { place } = view;
  const overlay = overlayOf(view);
  if (place?.kind !== "lesson") return overlay ?? <Step view={view} />;
  return (
    <>
      {overlay ?? <h1 class="visually-hidden">{place.title}</h1>}
      <Slides key={place.slug} place={place} isCovered={overlay !== null} />
    </>
  );
}

/** The sessionStorage key for the address of the step, and of the slide, to which a reload returns. */
const slideName = "paxoslab:room:slide";

function Slides({ place, isCovered }: { readonly place: CourseLocation; readonly isCovered: boolean }) {
  // Until its script has run, the frame has the lesson's prose.
  const [isLoaded, setIsLoaded] = useState(false);
  const first = locationUrl(place, "present");
  const src = useMemo(() => {
    const [step, slide] = sessionStorage.getItem(slideName)?.split(" ") ?? [];
    sessionStorage.removeItem(slideName);
    return step === first ? `${first.split("#")[0]}#${slide}` : first;
  }, [first]);
  useListeners(
    (ended) => {
      const save = (): void =>
        void (cue.value && sessionStorage.setItem(slideName, `${first} ${cue.value.id}`));
      addEventListener("pagehide", save, { signal: ended });
    },
    [first],
  );
  return (
    <iframe
      title={place.title}
      src={src}
      data-covered={isCovered || !isLoaded}
      onLoad={() => setIsLoaded(true)}
    />
  );
}

/** The content that temporarily replaces the current step; null if there is none. */
function overlayOf(view: ProjectorView) {
  const { question, shown } = view;
  if (view.isCodeShown) {
    return (
      <main>
        <HowToJoin {...view} />
      </main>
    );
  }
  if (view.isOver) {
    return (
      <main class="pause">
        <h1>Take your work home</h1>
        <p>Press “Save all work to a file” at the bottom of your page before this room closes.</p>
      </main>
    );
  }
  if (shown === null)
    return question && !pollOnSlide.value ? <Question question={question} present={view.present} /> : null;
  return (
    <main>
      <h1>An incorrect solution</h1>
      <p role="status">{shown.isExplained ? shown.idea : "What is wrong with it?"}</p>
      <ReadOnlyCode text={shown.text} label="An incorrect solution" />
    </main>
  );
}

function Question({ question, present }: { readonly question: QuestionSummary; readonly present: number }) {
  const { own, text, choices, offered, isOpen, average } = question;
  const shown = choices ?? offered.map((choice) => ({ choice, count: undefined, isRight: false }));
  const count = countText(question, present);
  return (
    <OnScreen>
      <div class="slide" role="main">
        <div class="slide-body">
          <Poll
            question={own ? text : <Marked text={text} />}
            choices={shown
              .slice(0, maxRows)
              .map((row) => ({ ...row, label: <Choice own={own} choice={row.choice} /> }))}
          >
            <p role="status" class="lead">
              {choices === null &&
                `${isOpen ? "Answer on your own page." : "The question is closed."} ${count}`}
              {average !== null && `Average: ${average.toFixed(1)}`}
              {shown.length > maxRows && `and ${shown.length - maxRows} more`}
            </p>
          </Poll>
        </div>
        <footer />
      </div>
    </OnScreen>
  );
}

/** As many as a plan's question can offer. Free text may bring more, of which the most frequent come first. */
const maxRows = 12;

/** An exercise, a break, or the time before the first step. */
function Step({ view }: { readonly view: ProjectorView }) {
  const { place, title, solved, clusterStep } = view;
  if (clusterStep !== undefined)
    return <GameOnProjector key={clusterStep} step={clusterStep} roomKey={key} title={title} />;
  if (view.isOpening) {
    return (
      <main class="opening">
        <h1>{title ?? view.room}</h1>
        <HowToJoin {...view} />
      </main>
    );
  }
  return (
    <main class="pause">
      <h1>{title ?? view.room}</h1>
      {place && (
        <p>
          {view.address.slice(0, -1)}
          {exerciseUrl(place.slug)}
          <br />
          {solved} of {Math.max(view.present, solved)} have solved it.
        </p>
      )}
      <p>
        <TimeLeft left={view.left} />
      </p>
      {!place && <ResumeTime left={view.left} />}
    </main>
  );
}

document.getElementById("lab:text")?.remove();
render(<Page />, document.getElementById("lab:page")!);
