import { signal } from "@preact/signals";
import type { Course } from "../../host/lessons.ts";
import { availablePaths, corePath, coursePaths, wholeCourse, type CoursePath } from "../../shared/paths.ts";
import { loadString, storeString } from "../model/browser-store.ts";

const key = "paxoslab:path";

const chosen = signal<CoursePath>(coursePaths.find(({ name }) => name === loadString(key)) ?? corePath);

/** The learning path that this reader has chosen, if the course offers it. */
export const chosenPath = ({ lessons }: Pick<Course, "lessons">): CoursePath =>
  availablePaths(lessons).includes(chosen.value) ? chosen.value : wholeCourse;

export function choosePath(path: CoursePath): void {
  chosen.value = path;
  storeString(key, path.name);
}
