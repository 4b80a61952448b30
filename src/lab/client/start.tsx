import { render, type ComponentChildren, type ComponentType } from "preact";
import type { PageHost } from "../host/host.ts";
import { preserveClicks } from "./ui/controls.tsx";
import {
  reloadIfReachable,
  reportMissingChunks,
  LoadError,
  useLoaded,
  useHost,
  HostProvider,
  BarePage,
} from "./ui/loading.tsx";
import { useState, useErrorBoundary } from "preact/hooks";
import { exerciseSlugIn, isGamePath, isPresenting, lessonSlugIn, lessonUrl } from "./address.ts";
import { describeSafety, drafts } from "./model/drafts.ts";
import { HomePage } from "./home/home-page.tsx";
import "@fontsource-variable/source-sans-3/wght.css";
import "@fontsource-variable/jetbrains-mono/wght.css";
import "katex/dist/katex.min.css";
import "./style/base.css";
import "./style/home.css";
import "./style/front.css";
import "./style/lesson.css";
import "./style/cells.css";
import "./style/outputs.css";
import "./style/question.css";
import "./style/code.css";
import "./style/exercise.css";
import "./style/keyboard.css";
import "./style/print.css";
import { useListeners } from "./ui/hooks.ts";

/** A wrapper that decides whether an exercise may be opened, and renders a placeholder until then. */
export type Gate = ComponentType<{ readonly exercise: string; readonly children: ComponentChildren }>;

const openGate: Gate = ({ children }) => <>{children}</>;

/** Renders the app on the given host. */
export function start(host: PageHost, gate = openGate): void {
  const root = document.getElementById("lab:page");
  if (!root) throw new Error("The page has no element with the id lab:page");
  reportMissingChunks();
  preserveClicks();
  // Remove the fallback message from index.html.
  root.replaceChildren();
  render(
    <HostProvider value={host}>
      <ErrorBoundary>
        <App gate={gate} />
      </ErrorBoundary>
    </HostProvider>,
    root,
  );
  addEventListener("beforeunload", drafts.confirmClosing);
  // A page restored from the back/forward cache has lost its connections.
  addEventListener("pageshow", (event) => {
    if (event.persisted) location.reload();
  });
}

/** The router: the start page, /lessons/<slug>, /exercises/<slug> and /evening. */
function App({ gate: Gate }: { readonly gate: Gate }) {
  const [path, setPath] = useState(location.pathname);
  const [query, setQuery] = useState(location.search);
  const [isDeck, setIsDeck] = useState(isPresenting);
  const follow = (): void => {
    setPath(location.pathname);
    setQuery(location.search);
    setIsDeck(isPresenting());
  };
  useListeners((signal) => addEventListener("popstate", follow, { signal }), []);
  useFocusRecovery();
  const { isDeckClosed } = useHost();
  const [lesson, exercise] = [lessonSlugIn(path, query), exerciseSlugIn(path)];
  if (lesson !== null && isDeck)
    return isDeckClosed ? (
      <ClosedDeck slug={lesson} />
    ) : (
      <LazyRoute key="deck" load={deckPage} slug={lesson} />
    );
  if (lesson !== null) return <LazyRoute key="lesson" load={lessonPage} slug={lesson} />;
  if (exercise !== null) {
    return (
      <Gate exercise={exercise}>
        <LazyRoute key="exercise" load={exercisePage} slug={exercise} />
      </Gate>
    );
  }
  if (isGamePath(path)) return <LazyRoute key="evening" load={gamePage} slug="" />;
  return <HomePage />;
}

const ClosedDeck = ({ slug }: { readonly slug: string }) => (
  <BarePage>
    <main class="trouble">
      <h1>The slides are on the projector</h1>
      <p>
        In a workshop, only the instructor can present a lesson. You can{" "}
        <a href={lessonUrl(slug)}>read it here</a>.
      </p>
    </main>
  </BarePage>
);

type PageComponent = ComponentType<{ readonly slug: string }>;

const lessonPage = async (): Promise<PageComponent> => (await import("./lesson/lesson-page.tsx")).LessonPage;
const deckPage = async (): Promise<PageComponent> => (await import("./deck/deck-page.tsx")).DeckPage;
const gamePage = async (): Promise<PageComponent> => (await import("./evening/single-player.tsx")).GamePage;
const exercisePage = async (): Promise<PageComponent> =>
  (await import("./exercise/exercise-page.tsx")).ExercisePage;

/** Loads a route lazily, so that the start page does not wait for the editors, KaTeX and the Jupyter client. */
function LazyRoute({ load, slug }: { readonly load: () => Promise<PageComponent>; readonly slug: string }) {
  const { state, retry } = useLoaded(load, "page");
  if (state.kind === "loading") return <BarePage />;
  if (state.kind === "ready") return <state.value key={slug} slug={slug} />;
  const message = "Part of the lab could not be loaded. Check your network connection.";
  return (
    <BarePage>
      <LoadError message={message} retry={() => void reloadIfReachable().then(retry)} />
    </BarePage>
  );
}

/**
 * When the focused element is removed, such as a dismissed notice or the previous route, moves the focus to the last
 * focused cell or else to the main element, so that keyboard users do not lose their position.
 */
function useFocusRecovery(): void {
  useListeners((signal) => {
    let focused: Element | null = null;
    let cell: Element | null = null;
    const follow = ({ target }: FocusEvent): void => {
      if (!(target instanceof Element)) return;
      focused = target;
      cell = target.closest("[data-cell]") ?? cell;
    };
    const leave = ({ target }: FocusEvent): void => {
      // A click on the background clears the focus on purpose, so it must not be recovered. A removal also fires this
      // event, but the element is detached only afterwards, so wait before telling the two apart.
      setTimeout(() => {
        const isHere = target instanceof Element && target.isConnected;
        if (isHere && target === focused && isFocusLost()) focused = null;
      });
    };
    const removals = new MutationObserver(() => {
      if (!focused || focused.isConnected || !isFocusLost()) return;
      const next = cell?.isConnected ? cell : document.querySelector("main");
      if (!(next instanceof HTMLElement)) return;
      if (!next.hasAttribute("tabindex")) next.tabIndex = -1;
      next.focus({ preventScroll: true });
    });
    removals.observe(document.body, { childList: true, subtree: true });
    signal.addEventListener("abort", () => removals.disconnect());
    addEventListener("focusin", follow, { signal });
    addEventListener("focusout", leave, { signal });
  }, []);
}

const isFocusLost = (): boolean => document.activeElement === document.body;

/** Shows an error message instead of a blank page if rendering throws. */
function ErrorBoundary({ children }: { readonly children: ComponentChildren }) {
  const [error] = useErrorBoundary((thrown) => reportError(thrown));
  if (error === undefined) return <>{children}</>;
  return (
    <BarePage>
      <LoadError
        message={`The lab ran into an unexpected error. ${describeSafety()} (${(error as Error).message})`}
        retry={() => location.reload()}
      />
    </BarePage>
  );
}
