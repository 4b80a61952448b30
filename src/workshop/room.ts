import { EventEmitter } from "node:events";
import type {
  InstructorView,
  Joined,
  InstructorCommand,
  ProjectorView,
  PublicRoomInfo,
  RoomView,
  SequencedAction,
} from "../lab/host/room.ts";
import { normaliseAnswer } from "../lab/shared/room-links.ts";
import { WorkChange } from "../lab/shared/storage/change.ts";
import { mergeWork } from "../lab/shared/storage/merge-work.ts";
import { isWorkPath } from "../lab/shared/storage/paths.ts";
import { digestOfFile } from "../lab/shared/storage/sync.ts";
import { WriteBatches, type RoomStore } from "./store.ts";
import { emptyRoom, isDuplicate, type Participant, type RoomEvent, type RoomState } from "./room/state.ts";
import { applyEvent } from "./room/apply-event.ts";
import { currentPoll } from "./room/polls.ts";
import {
  instructorView,
  currentLocation,
  projectorView,
  roomFront,
  roomView,
  type RoomSettings,
  type Snapshot,
} from "./room/views.ts";
import { RoomSecrets, digestOf, newCode, newKey } from "./room/secrets.ts";

/** The audiences of long polls, each of which has its own version counter. */
type Viewer = "participants" | "instructor";

/**
 * A workshop room. Its state is event-sourced: each change appends events to the store, and a restart replays them.
 * Concurrent changes are committed together in one transaction (group commit), and the state is rolled back if that
 * fails.
 *
 * Invariant: when a method's promise resolves, its change is durable.
 */
export class Room {
  readonly secrets: RoomSecrets;
  readonly #store: RoomStore;
  readonly #settings: RoomSettings;
  readonly #clock: () => number;
  readonly #batches: WriteBatches;
  readonly #lastSeen = new Map<number, number>();
  readonly #openedAt: number;
  /** Participants who have joined but never polled, oldest first. */
  readonly #neverPolled = new Set<number>();
  readonly #keys: Map<string, number>;
  /** How many bytes of reports each participant has sent. */
  readonly #reportedBytes: Map<number, number>;
  #state: RoomState;
  /** A version counter for each audience, which is incremented on every change that the audience can see. */
  #versions = { participants: 1, instructor: 1 };
  /** Emits an event named after each audience whose view has changed. */
  readonly #changes = new EventEmitter().setMaxListeners(0);

  constructor(store: RoomStore, settings: RoomSettings, clock: () => number = Date.now) {
    this.#store = store;
    this.#clock = clock;
    this.secrets = new RoomSecrets(store, settings.address, clock);
    this.#settings = settings;
    this.#state = store.events().reduce(applyEvent, emptyRoom);
    this.#keys = new Map(store.keys());
    this.#reportedBytes = new Map(store.eventSizes());
    this.#openedAt = clock();
    this.#batches = new WriteBatches((write) => {
      const before = [this.#state, this.secrets.code] as const;
      try {
        store.transaction(write);
      } catch (error) {
        [this.#state, this.secrets.code] = before;
        throw error;
      }
    });
    if (!this.#state.recordsVotes)
      this.#record([{ kind: "moved", at: clock(), move: { kind: "count answers as votes" } }]);
  }

  get questions(): RoomSettings["questions"] {
    return this.#settings.questions;
  }

  get state(): RoomState {
    return this.#state;
  }

  /**
   * Removes the oldest participant who has never polled or sent anything, which suggests that a script joined, not a person.
   *
   * @returns false if there is none.
   */
  async evictIdleEntry(): Promise<boolean> {
    for (const participant of this.#neverPolled) {
      this.#neverPolled.delete(participant);
      const isEmpty = !this.#reportedBytes.has(participant) && this.#store.workSizes(participant).size === 0;
      if (!isEmpty || !this.#state.participants.has(participant)) continue;
      await this.move({ kind: "remove", participant });
      return true;
    }
    return false;
  }

  /** Joining again with the same key finds the same participant. */
  async join(wanted: string, key = newKey()): Promise<Joined> {
    const at = this.#clock();
    const { participant, name } = await this.#batches.write(() => {
      const known = this.#state.participants.get(this.#store.ownerOfKey(digestOf(key)) ?? 0);
      if (known !== undefined) return { participant: known.id, name: known.name };
      const event = {
        kind: "joined" as const,
        at,
        participant: this.#state.joined + 1,
        name: this.#uniqueName(wanted),
      };
      this.#store.addKey(digestOf(key), event.participant);
      this.#lastSeen.set(event.participant, at);
      this.#record([event]);
      return event;
    });
    this.#keys.set(digestOf(key), participant);
    this.#neverPolled.add(participant);
    return { key, name, present: currentLocation(this.#settings, this.#state) };
  }

  hasName(name: string): boolean {
    return this.#names().has(normaliseAnswer(name));
  }

  hasExercise(slug: string): boolean {
    return this.#settings.exercises.has(slug);
  }

  /** Issues an additional access key, for a participant who has lost theirs. */
  async newKeyFor(participant: number): Promise<string | undefined> {
    if (!this.#state.participants.has(participant)) return undefined;
    const key = newKey();
    await this.#batches.write(() => this.#store.addKey(digestOf(key), participant));
    this.#keys.set(digestOf(key), participant);
    return key;
  }

  /** The participant to whom a key belongs. */
  participantWith(key: string | undefined): Participant | undefined {
    const id = key === undefined ? undefined : this.#keys.get(digestOf(key));
    return id === undefined ? undefined : this.#state.participants.get(id);
  }

  /** What the total size of a participant's reports would be after adding `reports`, in bytes. */
  sizeWith(participant: Participant, reports: readonly SequencedAction[]): number {
    return (this.#reportedBytes.get(participant.id) ?? 0) + Buffer.byteLength(JSON.stringify(reports));
  }

  hasSpaceFor(reports: readonly SequencedAction[]): boolean {
    return this.#store.hasSpaceFor(reports);
  }

  /** Records reports, ignoring duplicates. */
  async report(participant: Participant, reports: readonly SequencedAction[]): Promise<void> {
    const at = this.#clock();
    this.#reportedBytes.set(participant.id, this.sizeWith(participant, reports));
    await this.#batches.write(() => {
      const fresh = reports
        .filter((report) => !isDuplicate(this.#state, participant.id, report))
        .map((report): RoomEvent => ({ kind: "reported", at, participant: participant.id, report }));
      if (fresh.length > 0) this.#record(fresh);
    });
  }

  /**
   * @param id a move with the id of an earlier one is ignored.
   * @returns false if the move would reopen a poll whose answer has been revealed.
   */
  async move(move: InstructorCommand, id?: string): Promise<boolean> {
    const at = this.#clock();
    const isMade = await this.#batches.write(() => {
      if (id !== undefined && this.#state.moveIds.includes(id)) return true;
      if (move.kind === "open question again" && currentPoll(this.#state)?.isRightShown) return false;
      // A poll would cover the game.
      if (move.kind === "step" && this.#settings.plan?.steps[move.step]?.cluster && this.#state.isPollShown)
        this.#record([{ kind: "moved", at, move: { kind: "end question" } }]);
      if (move.kind === "unite") this.#mergeWork(move.participant, move.other, new Date(at));
      if (move.kind === "new code") {
        this.secrets.code = newCode(this.secrets.code);
        this.#store.setSetting("code", this.secrets.code);
      }
      const wasClosed = this.#isStepClosed();
      this.#record([{ kind: "moved", at, move: { ...move, ...(id !== undefined && { id }) } }]);
      if (move.kind === "step" || wasClosed) this.#startTimer(at);
      return true;
    });
    if (move.kind === "unite") for (const [key, owner] of this.#store.keys()) this.#keys.set(key, owner);
    return isMade;
  }

  /** Removes whatever covers the current step on the projector. */
  async uncover(): Promise<void> {
    const { isPollShown, isCodeShown, shown, step } = this.#state;
    if (isPollShown || isCodeShown || shown !== null) await this.move({ kind: "step", step });
  }

  /** Whether the current step is an exercise that the instructor has not released yet. */
  #isStepClosed(): boolean {
    const place = this.#settings.plan?.steps[this.#state.step]?.place;
    return place?.kind === "exercise" && this.front.released?.exercises.includes(place.slug) === false;
  }

  /** Starts the step's timer once participants can work on it. Must be called inside a write batch. */
  #startTimer(at: number): void {
    const minutes = this.#settings.plan?.steps[this.#state.step]?.minutes;
    if (minutes === undefined || this.#state.endsAt !== null || this.#isStepClosed()) return;
    this.#record([{ kind: "moved", at, move: { kind: "timer", minutes } }]);
  }

  /**
   * Merges the other participant's work and keys into the first one's. Where files conflict, both versions are kept.
   */
  #mergeWork(participant: number, other: number, now: Date): void {
    const { participants } = this.#state;
    if (participant === other || !participants.has(participant) || !participants.has(other)) return;
    const change = new WorkChange(this.#store.work(other), now);
    mergeWork(change, this.#store.work(participant), () => "newer");
    const paths = [...change.files.keys()].filter(isWorkPath);
    this.#store.changeWork(participant, Object.fromEntries(paths.map((path) => [path, change.text(path)])));
    this.#store.giveKeys(other, participant);
  }

  get front(): PublicRoomInfo {
    return roomFront(this.#settings, this.#state);
  }

  view(participant: Participant): RoomView {
    this.#lastSeen.set(participant.id, this.#clock());
    this.#neverPolled.delete(participant.id);
    const current = this.#state.participants.get(participant.id) ?? participant;
    return roomView(this.#snapshot("participants"), current);
  }

  instructorView(): InstructorView {
    const { entrance, projectorKey } = this.secrets;
    return { ...instructorView(this.#snapshot("instructor")), ...entrance, projectorKey };
  }

  projectorView(): ProjectorView {
    return { ...projectorView(this.#snapshot("instructor")), ...this.secrets.entrance };
  }

  #snapshot(viewer: Viewer): Snapshot {
    const presence = { lastHeard: this.#lastSeen, openedAt: this.#openedAt };
    const moment = { version: this.#versions[viewer], now: this.#clock() };
    return { settings: this.#settings, state: this.#state, ...presence, ...moment };
  }

  work(participant: Participant): ReadonlyMap<string, string> {
    return this.#store.work(participant.id);
  }

  workSizes(participant: Participant): ReadonlyMap<string, number> {
    return this.#store.workSizes(participant.id);
  }

  /**
   * Writes the files only if none has changed since the sender saw it, so that no device overwrites another's work.
   *
   * @param bases the digest that the sender has seen of each file. It has none for a new file.
   * @returns whether the files were written.
   */
  async changeWork(
    { id }: Participant,
    changes: Readonly<Record<string, string | null>>,
    bases: Readonly<Record<string, string | undefined>> = {},
  ): Promise<boolean> {
    let isCurrent = false;
    await this.#batches.write(() => {
      isCurrent = Object.entries(changes).every(([path, text]) => {
        const stored = this.#store.workFile(id, path) ?? null;
        // A request may be sent again after its reply was lost.
        return stored === text || digestOfFile(stored) === bases[path];
      });
      if (isCurrent) this.#store.changeWork(id, changes);
    });
    return isCurrent;
  }

  /** Waits until the audience's view differs from `version`, or until the timeout in milliseconds expires. */
  async changed(audience: Viewer, version: number, timeoutMs: number): Promise<void> {
    if (this.#versions[audience] !== version) return;
    await new Promise<void>((resolve) => {
      const wake = (): void => {
        clearTimeout(timer);
        this.#changes.off(audience, wake);
        resolve();
      };
      const timer = setTimeout(wake, timeoutMs).unref();
      this.#changes.on(audience, wake);
    });
  }

  close(): void {
    this.#batches.flush();
    this.#changes.emit("participants");
    this.#changes.emit("instructor");
    this.#store.close();
  }

  /** Appends and applies events, and wakes the long polls. Must be called inside a write batch. */
  #record(events: readonly RoomEvent[]): void {
    for (const event of events) this.#store.append(event);
    this.#state = events.reduce(applyEvent, this.#state);
    const isForAll = events.some(concernsParticipants);
    const { participants, instructor } = this.#versions;
    this.#versions = { participants: participants + (isForAll ? 1 : 0), instructor: instructor + 1 };
    if (isForAll) this.#changes.emit("participants");
    this.#changes.emit("instructor");
  }

  #names(): ReadonlySet<string> {
    return new Set([...this.#state.participants.values()].map(({ name }) => normaliseAnswer(name)));
  }

  /** Makes a name unique by appending a number, so that the instructor can tell namesakes apart. */
  #uniqueName(wanted: string): string {
    const taken = this.#names();
    for (let index = 1; ; index++) {
      const name = index === 1 ? wanted : `${wanted} (${index})`;
      if (!taken.has(normaliseAnswer(name))) return name;
    }
  }
}

/** Whether an event can change a participant's view. Passing an exercise does, because it may unlock others. */
const concernsParticipants = (event: RoomEvent): boolean =>
  event.kind === "moved" ||
  (event.kind === "reported" && event.report.deed.kind === "checked" && event.report.deed.failing === null);
