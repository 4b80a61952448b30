import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { releases } from "./course.ts";
import { isStillAsked, lessonsIn, monthWith, outcomeOf, todaysLessons, update } from "./outcome.ts";

// `node dev/launch.js test/released/month/tell.ts d8b131c4` says what becomes of all that a learner has done with a release.

const folder = await mkdtemp(join(tmpdir(), "month-"));
const { deeds, before } = await monthWith(process.argv[2] ?? releases[0], folder);
const lessons = await lessonsIn(todaysLessons);
const after = await update(lessons, join(folder, "work"));
for (const deed of deeds) {
  const { lesson, id, kind } = deed;
  const { isIn, lacks } = outcomeOf(deed, before, after);
  const isAsked = kind !== "answer" || isStillAsked(deed, lessons);
  const place =
    isIn === null ? (isAsked ? "LOST" : "not asked any more") : isIn === lesson ? "there" : `in ${isIn}`;
  const missing = lacks.length > 0 ? `, LACKS ${lacks.join(", ")}` : "";
  console.log(`${lesson}  ${kind}  ${id}: ${place}${missing}`);
}
await rm(folder, { recursive: true });
