import { isShort, releasedLessonsRun } from "./released-lessons.ts";

releasedLessonsRun(isShort);
