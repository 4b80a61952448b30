/** Keeps the notice of an update in the browser until the learner closes it, since the host reports an update only once. */

import { array, exactOptional, object, string } from "valibot";
import type { Change, Lesson } from "../../host/lessons.ts";
import { lessonUrl } from "../address.ts";
import { loadJson, removeStored, storeJson } from "./browser-store.ts";

const optional = exactOptional(string());
const link = object({ title: string(), cell: optional, copy: optional, lesson: optional });
const schema = array(object({ text: string(), links: array(link) }));

/** The key includes the base URL, since several sites may share an origin. */
const keyOf = (slug: string): string => `paxoslab:update:${lessonUrl(slug)}`;

/** The changes that the lesson has just been opened with, or else those of an earlier visit whose notice is still open. */
export function pendingChanges({ slug, changes }: Lesson): readonly Change[] | null {
  if (changes) storeJson(keyOf(slug), changes);
  return changes ?? loadJson(keyOf(slug), schema);
}

export const closeChanges = (slug: string): void => removeStored(keyOf(slug));
