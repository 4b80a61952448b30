/** Which slow tests a change can affect. Most of them start programs or read files, so their imports do not tell. */
export interface Row {
  /** A glob pattern for the changed file. */
  readonly changed: string;
  /** The beginnings of the tests' paths within the folder `test`. */
  readonly tests: readonly string[];
  /** Returns a string: the tests that contain it run too, as do those that import a helper that contains it. */
  readonly mention?: (file: string) => string;
}

const client = "src/lab/client";

/** These inspect the built pages, or take a tour of them. */
const everyPage = [
  "e2e/browsers/",
  "e2e/package/page",
  "e2e/package/licences",
  "e2e/site/journey",
  "e2e/lab/accessibility",
  "e2e/lab/small-screens",
];
const webUi = [
  ...everyPage,
  "e2e/lab/",
  "e2e/site/",
  "e2e/workshop/",
  "e2e/released/browser",
  "e2e/dev",
  "e2e/first-light",
];
const grader = [
  "programs/grader/",
  "programs/cli/grade/",
  "e2e/grader/",
  "e2e/cli/",
  "e2e/released/outputs",
  "e2e/released/samples",
  "docs/first-homework",
  "e2e/site/homework",
];

const itsPath = (file: string): string => file;
const itsLesson = (file: string): string => file.replaceAll(/^.*\/|\.\w+$/g, "");

/** The first row that matches a file counts. A file that matches none affects every test. */
export const table: readonly Row[] = [
  // A changed test runs in any case.
  { changed: "test/**/*.test.ts", tests: [] },
  { changed: ".github/**", tests: ["dev/"] },
  { changed: "docs/glossary.md", tests: webUi },
  { changed: "docs/reference/**/*.md", tests: ["api/", "programs/cli/jupyter-copies", "docs/reference/"] },
  {
    changed: "{*.md,docs/*.md,docs/guides/*.md,{bench,src}/**/README.md}",
    tests: ["api/", "programs/cli/jupyter-copies"],
    mention: itsPath,
  },
  {
    changed: "notebooks/{*.ipynb,hinglish/*.md}",
    tests: [
      "api/",
      "programs/cli/jupyter-copies",
      "released/month/",
      "released/learner-samples",
      "course/board/",
      "e2e/figures/fog",
    ],
    mention: itsLesson,
  },
  { changed: "test/lessons/answers/*.ts", tests: [], mention: itsLesson },
  { changed: `${client}/{room,evening}/**`, tests: [...everyPage, "e2e/workshop/", "e2e/site/evening"] },
  {
    changed: `${client}/exercise/**`,
    tests: [
      ...everyPage,
      "e2e/lab/",
      "e2e/site/homework",
      "e2e/site/project",
      "e2e/workshop/room",
      "e2e/released/browser",
    ],
  },
  // The site and the workshop reuse these components, but their other tests are about hosting, rooms and the browser's kernel.
  {
    changed: `${client}/{editor,home,lesson,question}/**`,
    tests: [
      ...everyPage,
      "e2e/lab/",
      "e2e/first-light",
      "e2e/released/browser",
      "e2e/workshop/room",
      ...["cells", "knobs", "moved", "recall", "types"].map((name) => `e2e/site/${name}`),
    ],
  },
  // The player and the board are in exported pages too, with the code and the styles that they share with the lab.
  {
    changed: `${client}/**`,
    tests: [
      ...webUi,
      "e2e/figures/",
      "e2e/run/page",
      "e2e/grader/pages",
      "e2e/jupyterlab/",
      "e2e/verify/",
      "released/learner-samples",
    ],
  },
  { changed: "src/grader/{class,reports}/**", tests: grader },
  // `check`, `learn` and the lab read solutions and course files with these. They share the rest of the grader as well, so it has no row.
  {
    changed: "src/programs/{grader/{course,intake},cli/grade}/**",
    tests: [
      ...grader,
      "programs/cli/learn/",
      "programs/study/",
      "e2e/learn/",
      "e2e/package/installed",
      "released/learner-samples",
    ],
    mention: () => "--course",
  },
];
