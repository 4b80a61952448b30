import { signal } from "@preact/signals";
import { ownPrefix, stemOf } from "../../shared/storage/paths.ts";

type TabMessage =
  | { readonly kind: "hello" | "here" | "saved" | "bye"; readonly tab: string }
  | { readonly kind: "brought" };

const channelOf = (slug: string): BroadcastChannel => new BroadcastChannel(`paxoslab:${slug}`);

/** Incremented whenever work is imported or reset, so that views of the learner's progress reload. */
export const workVersion = signal(0);

/** Notifies this page, and any tabs that show the affected lessons, that these files have been imported. */
export function announceImport(paths: Iterable<string>): void {
  workVersion.value += 1;
  for (const path of paths) {
    if (!/^(?:lessons|own)\//.test(path)) continue;
    const channel = channelOf((path.startsWith("own/") ? ownPrefix : "") + stemOf(path));
    channel.postMessage({ kind: "brought" } satisfies TabMessage);
    channel.close();
  }
}

/** Tracks the other tabs that have the same lesson open, and their saves, through a BroadcastChannel. */
export class Tabs {
  readonly others = signal<ReadonlySet<string>>(new Set());
  readonly #me = String(crypto.getRandomValues(new Uint32Array(1))[0]);
  readonly #channel: BroadcastChannel;

  /** @param otherSaved called when another tab has saved or imported the lesson. */
  constructor(slug: string, otherSaved: () => void) {
    this.#channel = channelOf(slug);
    this.#channel.addEventListener("message", (event: MessageEvent<TabMessage>) => {
      const message = event.data;
      if (message.kind === "brought") return otherSaved();
      if (message.kind === "bye") return this.#forget(message.tab);
      this.others.value = new Set([...this.others.peek(), message.tab]);
      if (message.kind === "hello") this.#broadcast({ kind: "here", tab: this.#me });
      if (message.kind === "saved") otherSaved();
    });
    addEventListener("pagehide", this.close);
    this.#broadcast({ kind: "hello", tab: this.#me });
  }

  saved(): void {
    this.#broadcast({ kind: "saved", tab: this.#me });
  }

  readonly close = (): void => {
    removeEventListener("pagehide", this.close);
    this.#broadcast({ kind: "bye", tab: this.#me });
    this.#channel.close();
  };

  #forget(tab: string): void {
    this.others.value = new Set([...this.others.peek()].filter((other) => other !== tab));
  }

  #broadcast(message: TabMessage): void {
    this.#channel.postMessage(message);
  }
}
