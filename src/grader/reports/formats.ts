// Separate from format.ts, so that `paxoslab grade --help` does not load the renderers.
export const formats = [
  "json",
  "csv",
  "excel",
  "canvas",
  "moodle",
  "feedback",
  "junit",
  "gradescope",
  "classroom50",
  "exercism",
  "markdown",
  "html",
] as const;
export type Format = (typeof formats)[number];
