/** Maps each lesson that has been removed from the course to the lesson that replaces it. */
export const successors: Readonly<Record<string, string>> = {
  "06b-bytes-disks-alarms": "06b-what-to-forget",
  "12b-notes-on-systems": "12-notes-on-trial",
};

/** Finds a lesson by its current slug or by a former one. */
export function findLesson<Lesson extends { readonly slug: string }>(
  name: string,
  lessons: readonly Lesson[],
): Lesson | undefined {
  const found = lessons.find(({ slug }) => slug === name);
  const successor = successors[name];
  return found ?? (successor === undefined ? undefined : findLesson(successor, lessons));
}

/** Maps the slug of each removed lesson to the one of `lessons` that replaces it. */
export function formerNames<Lesson extends { readonly slug: string }>(
  lessons: readonly Lesson[],
): ReadonlyMap<string, Lesson> {
  const removed = Object.keys(successors).filter((name) => !lessons.some(({ slug }) => slug === name));
  return new Map(
    removed.flatMap((name) => {
      const lesson = findLesson(name, lessons);
      return lesson === undefined ? [] : [[name, lesson] as const];
    }),
  );
}

/** The slugs of the removed lessons that this lesson replaces. */
export const predecessors = (slug: string): readonly string[] =>
  Object.keys(successors).filter((name) => successors[name] === slug);
