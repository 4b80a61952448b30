import { isShort, releasedLessonsRun } from "./released-lessons.ts";

releasedLessonsRun((name) => !isShort(name));
