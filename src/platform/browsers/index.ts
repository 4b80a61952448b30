/**
 * The oldest supported version of each browser, under the names that MDN's compatibility data uses. The build compiles
 * syntax and CSS for these versions, and test/lab/e2e/browsers/newer-apis.slow.test.ts finds APIs that one of them lacks.
 */
export const oldestBrowsers = {
  chrome: "123",
  edge: "123",
  firefox: "128",
  safari: "17.5",
  safari_ios: "17.5",
} as const;

/** The same versions as a `target` for Vite and esbuild. */
export const browserTargets: readonly string[] = Object.entries(oldestBrowsers).map(
  ([name, version]) => `${name.replace("safari_ios", "ios")}${version}`,
);
