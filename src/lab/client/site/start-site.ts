import { isPresenting, lessonSlugIn } from "../address.ts";
import { trackPositionIn } from "../ui/reading-position.ts";
import type { PageHost } from "../../host/host.ts";
import { start, type Gate } from "../start.tsx";
import { registerServiceWorker } from "./background.ts";
// The single-weight font is half the size of the variable one.
import "@fontsource/source-serif-4/latin-400.css";
import "@fontsource/source-serif-4/latin-400-italic.css";
import "@fontsource/source-serif-4/latin-600.css";
import "@fontsource/jetbrains-mono/latin-400.css";
import "@fontsource/jetbrains-mono/latin-600.css";
import "../style/site.css";

/** Starts the UI of a static site or a workshop. */
export function startSite(host: PageHost, gate?: Gate): void {
  start(host, gate);
  replaceStaticText();
  registerServiceWorker();
}

/**
 * Each page ships with prerendered text that can be read immediately. This removes that text once the app has rendered,
 * preserving the scroll position.
 */
function replaceStaticText(): void {
  const [page, text] = ["lab:page", "lab:text"].map((id) => document.getElementById(id));
  if (!page || !text) return;
  // The prose would give the answers away while the slides load.
  if (isPresenting()) text.replaceChildren();
  const slug = lessonSlugIn(location.pathname);
  const leaveText = slug === null ? undefined : trackPositionIn(text, slug);
  const swapIfReady = (): void => {
    if (page.querySelector(".trouble") !== null) {
      // The app failed to load, so show its error and leave the prerendered text readable.
      page.hidden = false;
      return;
    }
    if (page.querySelector("main") === null) return;
    watcher.disconnect();
    const { scrollY } = window;
    leaveText?.();
    text.remove();
    page.hidden = false;
    if (scrollY > 0 && window.scrollY === 0) scrollTo(0, scrollY);
  };
  const watcher = new MutationObserver(swapIfReady);
  page.hidden = true;
  watcher.observe(page, { childList: true, subtree: true });
  swapIfReady();
}
