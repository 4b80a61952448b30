/**
 * Connects the instructor's page to the projector and its deck, if they are open in the same browser. While the instructor's
 * page is there, all keys go to it, so that it alone sends moves to the room.
 */
import { signal } from "@preact/signals";
import type { QuestionSummary } from "../../host/room.ts";
import type { Command, Direction } from "./keys.ts";

/** What a lecturer needs to know about the slide on the screen. */
export interface Cue {
  readonly lesson: string;
  /** The fragment of its URL. */
  readonly id: string;
  readonly position: string;
  readonly title: string;
  readonly headings: readonly string[];
  readonly notes: readonly string[];
  /** The id of the question's cell, if the slide is a poll. */
  readonly poll: string | null;
  readonly hasFigure: boolean;
  /** The title of the next slide. */
  readonly next: string | null;
}

/** The slides of a plan's step: those under one heading, up to another. An empty anchor sets no limit. */
export interface Bounds {
  readonly section: string;
  readonly until: string;
  /** The polls that the room has had, which the deck passes over. */
  readonly asked: readonly string[];
}

/** The room's poll, for the slide that asks it beside a figure. */
export interface RoomPoll extends Pick<QuestionSummary, "choices"> {
  readonly status: string;
}

export type Message =
  // From the projector and the deck.
  | { readonly kind: "screen"; readonly isOpen: boolean; readonly isNew?: true }
  | { readonly kind: "key"; readonly command: Command }
  | { readonly kind: "cue"; readonly cue: Cue }
  | { readonly kind: "blank"; readonly isBlank: boolean }
  | { readonly kind: "poll"; readonly poll: RoomPoll | null }
  /** The command would have left its bounds. */
  | { readonly kind: "edge"; readonly by: Direction }
  // From the instructor's page.
  | { readonly kind: "instructor"; readonly isOpen: boolean }
  | { readonly kind: "turn"; readonly command: Command; readonly bounds?: Bounds }
  | { readonly kind: "open"; readonly anchor: string };

export function openChannel(receive: (message: Message) => void): (message: Message) => void {
  const channel = new BroadcastChannel("paxoslab:deck");
  channel.onmessage = ({ data }: MessageEvent<Message>) => receive(data);
  return (message) => channel.postMessage(message);
}

/**
 * Opens the channel for the projector or its deck.
 *
 * @returns also a function that sends a command to the instructor's page or, without one, carries it out on this screen, and whether
 * the screen is black, which only the projector changes.
 */
export function joinScreen(receive: (message: Message) => void) {
  let hasInstructor = false;
  const isBlank = signal(false);
  const post = openChannel((message) => {
    if (message.kind === "instructor") hasInstructor = message.isOpen;
    if (message.kind === "blank") isBlank.value = message.isBlank;
    receive(message);
  });
  post({ kind: "screen", isOpen: true, isNew: true });
  const send = (wanted: Command): void => {
    const command: Command = isBlank.value ? { kind: "blank" } : wanted;
    if (hasInstructor) return post({ kind: "key", command });
    post({ kind: "turn", command });
    receive({ kind: "turn", command });
  };
  return { post, send, isBlank };
}
