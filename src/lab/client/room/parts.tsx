/** What the pages of the instructor and of the projector share. */
import { signal, type Signal } from "@preact/signals";
import { renderSVG } from "uqr";
import type { JoinInfo, OverallView } from "../../host/room.ts";
import { isUnauthorized } from "../server.ts";
import { pause, presenterMark, requestIdempotent } from "./connection.ts";

export function QrCode({ link, label }: { readonly link: string; readonly label?: string }) {
  const name = label ?? "QR code for joining the workshop";
  return (
    <span class="qr" role="img" aria-label={name} dangerouslySetInnerHTML={{ __html: renderSVG(link) }} />
  );
}

/** Shows the URL, the code and a QR code large enough for the back of the room. */
export function HowToJoin({ address, code, link }: JoinInfo) {
  return (
    <section class="how-to-join" aria-label="How to join">
      <QrCode link={link} />
      <p>
        Scan this, or open <strong>{address}</strong> and type the code <strong class="code">{code}</strong>
      </p>
    </section>
  );
}

interface Followed<View> {
  readonly key: string;
  readonly view: Signal<View | null>;
  /** An error message if the view may be out of date. */
  readonly problem: Signal<string | null>;
}

/**
 * Long-polls the room for as long as the page is open. The access key comes from the URL fragment, which browsers do
 * not send to servers.
 *
 * @param throttleMs - The delay between requests, which throttles updates from a busy room.
 */
export function follow<View extends OverallView>(
  page: string,
  path: string,
  throttleMs: number,
): Followed<View> {
  const keyName = `paxoslab:room:${page}`;
  const key = location.hash.slice(1) || (sessionStorage.getItem(keyName) ?? "");
  sessionStorage.setItem(keyName, key);
  // Remove the key from the address bar, where it could be photographed.
  history.replaceState(null, "", location.pathname);
  const view = signal<View | null>(null);
  const problem = signal<string | null>(null);
  const poll = async (): Promise<void> => {
    try {
      const shown = view.value;
      const latest = await requestIdempotent<View>("GET", `${path}?after=${shown?.version ?? 0}`, { key });
      // Discard a response that may be older than the view with which the room has confirmed a move.
      if (view.value !== shown) return await poll();
      sessionStorage.setItem(presenterMark, key);
      view.value = latest;
      problem.value = null;
      setTimeout(() => void poll(), throttleMs);
    } catch (error) {
      const isRefused = isUnauthorized(error);
      problem.value = isRefused
        ? (error as Error).message
        : "The room cannot be reached. This page will reconnect automatically.";
      if (!isRefused) void pause(1_000).then(poll);
    }
  };
  void poll();
  return { key, view, problem };
}
