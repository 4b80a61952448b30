import { signal } from "@preact/signals";
import { array, nullable, object, string } from "valibot";
import type {
  ParticipantAction,
  Joined,
  JoinRequest,
  NameTaken,
  CourseLocation,
  Released,
  PublicRoomInfo,
  RoomView,
  SequencedAction,
} from "../../host/room.ts";
import { codeIn, keyIn, personalLink } from "../../shared/room-links.ts";
import { storeJson, loadJson } from "../model/browser-store.ts";
import { until } from "../model/until.ts";
import { isUnauthorized } from "../server.ts";
import { pause, randomKey, requestIdempotent, requestOnce } from "./connection.ts";

/** The localStorage keys for the participant's access key and for the reports that await acknowledgement. */
const keyName = "paxoslab:room:key";
const outboxName = "paxoslab:room:outbox";
/** The localStorage key for the access key of a request to join that has had no reply. */
const joiningName = "paxoslab:room:joining";
/** The localStorage key for the last known held questions, so that a reload shows no answer before the room has responded. */
const heldName = "paxoslab:room:held";
const heldSchema = array(object({ lesson: string(), question: string() }));
/** The localStorage key for the last known list of released exercises and solutions. */
const openName = "paxoslab:room:open";
const openSchema = object({
  key: string(),
  released: nullable(object({ exercises: array(string()), solutions: array(string()) })),
  further: array(string()),
});

/** The bounds of the jittered exponential backoff, in milliseconds, which avoids a stampede after a server restart. */
const backoffMs = { first: 1_000, longest: 10_000 } as const;

const guestPollMs = 10_000;

/** If the first request, or the first after a disconnection, takes longer than this, the room is shown as unreachable. */
const offlineAfterMs = 5_000;

/**
 * The participant's connection to the room. It long-polls for the room's view and queues reports in localStorage, so
 * the course keeps working offline.
 *
 * Invariant: a report leaves the outbox only when the server acknowledges it. Delivery is therefore at least once, and
 * the server deduplicates reports by page id and sequence number.
 */
export class Member {
  /** Null until the participant has joined, and until the room has answered. */
  readonly view = signal<RoomView | null>(null);
  readonly hasJoined = signal(false);
  /** The public view, for visitors who have not joined; null until the room has responded. */
  readonly front = signal<PublicRoomInfo | null>(null);
  /** The join code from the URL, if the page was opened through the QR code. */
  readonly code: string | null;
  readonly isOnline = signal(true);
  /** The number of reports in the outbox. */
  readonly unsent = signal(0);
  readonly #page = randomKey().slice(0, 21);
  #count = 0;
  #isSending = false;

  constructor() {
    const { hash } = location;
    this.code = codeIn(hash);
    if (this.code !== null) history.replaceState(null, "", location.pathname);
    const key = keyIn(hash);
    if (key !== null) {
      localStorage.setItem(keyName, key);
      history.replaceState(null, "", location.pathname);
    }
    this.hasJoined.value = this.key !== undefined;
    this.unsent.value = outbox().length;
  }

  get key(): string | undefined {
    return localStorage.getItem(keyName) ?? undefined;
  }

  /** Opens the same work on another device. */
  get personalLink(): string {
    return personalLink(`${location.origin}/`, this.key ?? "");
  }

  /**
   * Joins the room.
   * @returns the class's current position, or "taken" if the name is already in use.
   * @throws Error with a message for the participant.
   */
  async join(request: JoinRequest): Promise<CourseLocation | null | "taken"> {
    const body = { ...request, key: localStorage.getItem(joiningName) ?? randomKey() };
    localStorage.setItem(joiningName, body.key);
    const answer = await requestOnce<Joined | NameTaken>("POST", "/room/join", { body });
    localStorage.removeItem(joiningName);
    if ("isTaken" in answer) return "taken";
    const { key, present } = answer;
    localStorage.setItem(keyName, key);
    this.hasJoined.value = true;
    return present;
  }

  get held(): RoomView["held"] {
    return (this.view.value ?? this.front.value)?.held ?? loadJson(heldName, heldSchema) ?? [];
  }

  /** Whether this participant may open an exercise or a solution; undefined while that is unknown. */
  mayOpen(what: keyof Released, slug: string): boolean | undefined {
    const now = this.view.value ?? (this.hasJoined.value ? null : this.front.value);
    if (now !== null) return isOpen({ further: [], ...now }, what, slug);
    // Offline, anything that was released earlier remains available.
    const before = loadJson(openName, openSchema);
    return (before !== null && before.key === this.key && isOpen(before, what, slug)) || undefined;
  }

  /** Queues a report and tries to send it. */
  report(activity: ParticipantAction): void {
    if (!this.hasJoined.peek()) return;
    const report: SequencedAction = { page: this.#page, number: ++this.#count, deed: activity };
    saveOutbox([...outbox(), report]);
    this.unsent.value = outbox().length;
    void this.send();
  }

  async send(): Promise<void> {
    if (this.#isSending) return;
    this.#isSending = true;
    try {
      for (let waiting = outbox(); waiting.length > 0; waiting = outbox()) {
        const sent = waiting.slice(0, 100);
        await requestIdempotent("POST", "/room/reports", { key: this.key, body: { reports: sent } });
        const confirmed = new Set(sent.map(reportId));
        saveOutbox(outbox().filter((report) => !confirmed.has(reportId(report))));
        this.unsent.value = outbox().length;
      }
    } catch (error) {
      this.#handleError(error);
    } finally {
      this.#isSending = false;
    }
  }

  /** Long-polls the room for as long as the page is open. */
  async follow(): Promise<never> {
    let delay: number = backoffMs.first;
    for (;;) {
      await this.#waitUntilJoined();
      try {
        // After a disconnection, ask for version 0 so that the server responds immediately.
        const after = this.isOnline.peek() ? (this.view.peek()?.version ?? 0) : 0;
        const answer = requestIdempotent<RoomView>("GET", `/room/view?after=${after}`, { key: this.key });
        const late = setTimeout(() => after === 0 && (this.isOnline.value = false), offlineAfterMs);
        const view = await answer.finally(() => clearTimeout(late));
        // The instructor merged this entry into another, so reload to fetch the combined work.
        if (view.id !== (this.view.peek()?.id ?? view.id)) location.reload();
        this.view.value = view;
        storeJson(openName, { key: this.key, released: view.released, further: view.further });
        storeJson(heldName, view.held);
        if (!this.isOnline.peek()) void this.send();
        this.isOnline.value = true;
        delay = backoffMs.first;
      } catch (error) {
        this.#handleError(error);
        await pause(delay * (0.5 + Math.random()));
        delay = Math.min(2 * delay, backoffMs.longest);
      }
    }
  }

  /** Resolves when the visitor has joined, polling the public view in the meantime. */
  async #waitUntilJoined(): Promise<void> {
    const joined = until(this.hasJoined, (hasJoined) => hasJoined);
    while (!this.hasJoined.peek()) {
      const front = await requestIdempotent<PublicRoomInfo>("GET", "/room/front").catch(() => null);
      if (front !== null) this.front.value = front;
      this.isOnline.value = front !== null;
      await Promise.race([pause(guestPollMs), joined]);
    }
  }

  #handleError(error: unknown): void {
    if (!isUnauthorized(error)) {
      this.isOnline.value = false;
      return;
    }
    localStorage.removeItem(keyName);
    this.hasJoined.value = false;
    this.view.value = null;
  }
}

interface Open {
  readonly released: Released | null;
  readonly further: readonly string[];
}

const isOpen = ({ released, further }: Open, what: keyof Released, slug: string): boolean =>
  released === null || released[what].includes(slug) || further.includes(slug);

const reportId = ({ page, number }: SequencedAction): string => `${page} ${number}`;
const outbox = (): readonly SequencedAction[] =>
  JSON.parse(localStorage.getItem(outboxName) ?? "[]") as readonly SequencedAction[];
const saveOutbox = (reports: readonly SequencedAction[]): void =>
  localStorage.setItem(outboxName, JSON.stringify(reports));
