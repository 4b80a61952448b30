import { useContext, useEffect, useState } from "preact/hooks";
import { showInCorner } from "./corner-notice.ts";
import { homeUrl } from "../address.ts";
import { describeSafety } from "../model/drafts.ts";
import { Link, Button } from "./controls.tsx";
import { createContext, type ComponentChildren } from "preact";
import type { PageHost, TokenLogin } from "../../host/host.ts";
import { Header } from "./header.tsx";

/** The delay before showing a loading message. Most pages load sooner. */
const shortMs = 700;
/** The delay before suggesting that something is wrong. */
const longMs = 10_000;

/** Navigating away aborts pending requests, so errors are delayed by this long to avoid flashing them on the way out. */
const errorDelayMs = 1_000;

/** The placeholder for a page that is loading. */
export function LoadingIndicator() {
  const [passedMs, setPassedMs] = useState(0);
  useEffect(() => {
    const timers = [shortMs, longMs].map((ms) => setTimeout(() => setPassedMs(ms), ms));
    return () => timers.forEach(clearTimeout);
  }, []);
  if (passedMs < shortMs) return null;
  return (
    <div class="waiting">
      <p role="status">
        {passedMs < longMs ? "Loading …" : `This is taking longer than expected. ${describeSafety()}`}
      </p>
      {passedMs === longMs && <Button onClick={() => void reloadIfReachable()}>Try again</Button>}
    </div>
  );
}

/** A page that has nothing to show yet, or only an error. */
export const BarePage = ({ children = <LoadingIndicator /> }: { readonly children?: ComponentChildren }) => (
  <div>
    <Header />
    {children}
  </div>
);

/** Shows a notice with a retry button whenever a lazily loaded chunk fails to load. */
export function reportMissingChunks(): void {
  const showNotice = (): void =>
    showInCorner(
      "lab:missing-part",
      `Part of this page could not be loaded, so some features may not work. ${describeSafety()}`,
      {
        "Try again": async () => {
          await reloadIfReachable();
          return "The server is still not responding. Check your network connection.";
        },
        Later: (close) => close(),
      },
    );
  addEventListener("vite:preloadError", () => void setTimeout(showNotice, errorDelayMs));
}

/**
 * Reloads the page if the server is reachable, and otherwise keeps the current one. A full reload is needed because
 * Firefox caches failed imports, and because a new release has different chunks.
 */
export async function reloadIfReachable(): Promise<void> {
  const isReachable = await fetch(location.href, { cache: "no-store" }).then(
    ({ ok }) => ok,
    () => false,
  );
  if (isReachable) location.reload();
}

interface LoadErrorProps {
  readonly message: string;
  readonly retry: () => void;
  /** Actions that are still available. */
  readonly children?: ComponentChildren;
}

/** Shown instead of a page that could not be loaded. */
export function LoadError({ message, retry, children }: LoadErrorProps) {
  const { entry, keepsWorkIn } = useHost();
  if (entry?.isNeeded.value) {
    return (
      <main class="trouble">
        <h1>The lab needs its token</h1>
        <TokenForm entry={entry} done={retry} />
      </main>
    );
  }
  return (
    <main class="trouble">
      <h1>This could not be loaded</h1>
      <p role="alert">{message}</p>
      <p>
        {keepsWorkIn === "files" && (
          <>
            If the lab was stopped, start it again with <code>npx paxoslab lab</code>.{" "}
          </>
        )}
        All lessons are <Link to={homeUrl}>on the start page</Link>.
      </p>
      <Button onClick={retry}>Try again</Button>
      {children}
    </main>
  );
}

type Loaded<T> =
  | { readonly kind: "loading" }
  | { readonly kind: "ready"; readonly value: T }
  | { readonly kind: "failed"; readonly message: string };

/** The state of an asynchronous load, which restarts when `key` changes or `retry` is called. */
export function useLoaded<T>(
  load: () => Promise<T>,
  key: string,
): { readonly state: Loaded<T>; readonly retry: () => void } {
  const [state, setState] = useState<Loaded<T>>({ kind: "loading" });
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    let isCurrent = true;
    const show = (next: Loaded<T>) => {
      if (isCurrent) setState(next);
    };
    load().then(
      (value) => show({ kind: "ready", value }),
      ({ message }: Error) => void setTimeout(() => show({ kind: "failed", message }), errorDelayMs),
    );
    return () => {
      isCurrent = false;
    };
  }, [key, attempt]);
  const retry = () => {
    // Show the loading state, so that the retry is visible.
    setState({ kind: "loading" });
    setAttempt(attempt + 1);
  };
  return { state, retry };
}

const HostContext = createContext<PageHost | null>(null);

/** Provides the host to the component tree. */
export const HostProvider = HostContext.Provider;

export function useHost(): PageHost {
  const host = useContext(HostContext);
  if (!host) throw new Error("useHost was called outside a HostProvider.");
  return host;
}

interface Props {
  readonly entry: TokenLogin;
  readonly done: () => void;
}

/** The form in which an unauthenticated browser enters the token. */
export function TokenForm({ entry, done }: Props) {
  const [problem, setProblem] = useState("");
  const enter = async (event: SubmitEvent) => {
    event.preventDefault();
    const given = new FormData(event.currentTarget as HTMLFormElement).get("given") as string;
    try {
      await entry.enter(given);
      done();
    } catch (error) {
      setProblem((error as Error).message);
    }
  };
  return (
    <form class="enter" onSubmit={(event) => void enter(event)}>
      <label>
        This browser is not signed in to the lab. Paste the link that <code>paxoslab lab</code> printed in the
        terminal.
        <input name="given" required autocomplete="off" spellcheck={false} placeholder="http://…/?token=…" />
      </label>
      <Button type="submit">Sign in</Button>
      {problem !== "" && <p role="alert">{problem}</p>}
    </form>
  );
}

interface ResetCopyProps {
  readonly slug: string;
  readonly done: () => void;
}

/** The button for recovering from a damaged working copy, which backs it up and resets the lesson. */
export function ResetCopy({ slug, done }: ResetCopyProps) {
  const host = useHost();
  const [problem, setProblem] = useState("");
  const reset = async () => {
    const { backup } = await host.resetLesson(slug);
    const kept = backup === null ? "" : ` Your damaged copy was backed up to ${backup}.`;
    showInCorner(`lab:reset-${slug}`, `The lesson has been reset.${kept}`, {
      Close: (close) => close(),
    });
    done();
  };
  return (
    <span class="reset-copy">
      <Button onClick={() => void reset().catch((error: Error) => setProblem(error.message))}>
        Reset lesson
      </Button>{" "}
      {problem === "" ? "Your damaged copy will be backed up first." : <span role="alert">{problem}</span>}
    </span>
  );
}
