import { existsSync } from "node:fs";
import { warn } from "./errors.ts";

/** The course file of a command that publishes: the given one, or else the one in the working folder, which may hide solutions. */
export function courseFileOf(given: string | undefined): string | undefined {
  if (given !== undefined || !existsSync("course.yaml")) return given;
  warn("using course.yaml in this folder. To use another course file, pass --course.");
  return "course.yaml";
}
