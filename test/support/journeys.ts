/**
 * The slow tests that guard every change: for each use of the product, those that follow it through the real programs. They may need
 * only what .ci/install-programs installs by default. To keep `.ci/run` short, let a new one replace an old one.
 */
export const journeys: readonly string[] = [
  // A learner in Chromium plays the game, runs a lesson, strikes a line, solves an exercise, and restarts the lab.
  "lab/e2e/local/opening-game",
  "lab/e2e/first-light",
  "site/e2e/strikes",
  "lab/e2e/local/first-day",
  "lab/e2e/local/saving",
  // The core lessons run without a browser.
  "lessons/01-bmc-meeting",
  "lessons/02-single-decree",
  "lessons/03-failures",
  "lessons/04-duels",
  "lessons/05-multi-paxos",
  "lessons/08-fast-paxos",
  "lessons/09-byzantine",
  // A lesson runs in JupyterLab.
  "jupyter/e2e/jupyterlab/jupyterlab",
  // A student works on the static site.
  "site/e2e/journey",
  // An instructor leads a room with two phones.
  "workshop/e2e/room",
  // An instructor grades a small class in bubblewrap.
  "docs/first-homework",
  // An engineer verifies a class.
  "docs/find-a-bug",
  // What users stored with the last release still opens.
  "released/e2e/last-samples",
].map((name) => `test/${name}.slow.test.ts`);
