import { defineConfig } from "oxlint";

/**
 * The layers of `src`, and their folders in the order in which they build on each other. A folder may import from the
 * folders before it in its layer, and a layer from the layers that it uses.
 */
const layers: Readonly<
  Record<string, { readonly uses: readonly string[]; readonly folders: readonly string[] }>
> = {
  text: { uses: [], folders: [] },
  // Each protocol has a folder here. It imports `core` and `properties`, and other protocols where it builds on them.
  protocols: { uses: ["text"], folders: ["core", "properties"] },
  engine: {
    uses: ["text", "protocols"],
    folders: ["sim", "wire", "monitoring", "check", "rounds", "history"],
  },
  course: {
    uses: ["text", "protocols", "engine"],
    folders: [
      "scenarios",
      "systems",
      "experiments",
      "figures",
      "player",
      "evening",
      "projects",
      "verify",
      "board",
      "repair",
      "induction",
      "trial",
      "judge",
      "vitest",
    ],
  },
  notebook: { uses: ["text"], folders: ["files", "runtime", "kernel", "ipynb"] },
  programs: {
    uses: ["text", "protocols", "engine", "course", "notebook"],
    folders: [
      "step-guard",
      "grader",
      "study",
      "protocol-file",
      "cluster",
      "lab/host",
      "lab/front",
      "lab/shared",
      "lab/client",
      "lab/server",
      "site",
      "workshop",
      "cli",
    ],
  },
  // The package's entry points.
  api: { uses: ["text", "protocols", "engine", "course", "programs"], folders: [] },
};

/** Layers of pure computation, whose results depend only on their arguments and the seed. */
const pure = ["text", "protocols", "engine", "course"];

/** These do no input and output either. Vite puts small programs in the place of the modules of Node. */
const inBrowser = ["programs/lab/client", "programs/lab/front", "programs/lab/host"];

/** A path that leaves a folder climbs at least as often as the folder is deep. */
const leaving = (folder: string, others: readonly string[]): string =>
  `^(\\.\\.\\/){${folder.split("/").length},}(${others.join("|")})(\\/|$)`;

/**
 * The files through which one layer imports another. A folder has a `browser.ts` if its `index.ts` needs modules of
 * Node, and `models.ts` is the index of all protocols' models.
 */
const indexFiles = ["**/index.ts", "**/browser.ts", "**/protocols/models.ts"];

/** Files that may bypass an index, with what they may import directly. */
const directImports: Readonly<Record<string, string>> = {
  // They start on an old Node, which cannot load anything else.
  "programs/cli/{bin,kernel-bin}.ts": "**/notebook/runtime/node.js",
  // The search does not wait for its second thread, which must therefore load as little as possible.
  "programs/cli/verify/helper.ts": "**/engine/check/engine/core.ts",
  // It is bundled into the sandbox, which must not contain the judge's hidden cases.
  "programs/grader/inside/**": "**/{course/judge/{plain-data,port,subject},engine/check/step-limits}.ts",
  // A notebook loads these on demand, because they need the simulator, which would delay its first check.
  "programs/study/notebook-check.ts": "**/course/{judge/lesson-functions,verify/drawn-run}.ts",
  // The deprecated code has no index, and no index should have to export a helper for it.
  "api/compat/**": "**/course/deprecated/**",
  "course/deprecated/**": "**/{protocols,engine}/**",
};

/** Matches the imports from the layers that this one uses, except those of an index file or of `allowed`. */
function bypassingIndex(layer: string, allowed: readonly string[]): object {
  // One step up from a file of `programs` is never another layer, but may be a folder such as `grader/course`.
  const depths = [1, 2, 3, 4, 5, 6].slice(layer === "programs" ? 1 : 0);
  const others = depths.flatMap((depth) =>
    layers[layer]!.uses.map((used) => `${"../".repeat(depth)}${used}/**`),
  );
  return {
    group: [...others, ...[...indexFiles, ...allowed].map((pattern) => `!${pattern}`)],
    message: "Import from another layer through the index.ts of a folder.",
  };
}

function importRules(layer: string, folder?: string, allowed: readonly string[] = []): never {
  const { uses, folders } = layers[layer]!;
  const unused = Object.keys(layers).filter((other) => other !== layer && !uses.includes(other));
  const later = folder === undefined ? [] : folders.slice(folders.indexOf(folder) + 1);
  const patterns: object[] = [];
  if (uses.length > 0) patterns.push(bypassingIndex(layer, allowed));
  patterns.push({ regex: leaving(layer, unused), message: `src/${layer} must not import this layer.` });
  if (later.length > 0)
    patterns.push({
      regex: leaving(folder!, later),
      message: `${folder} must not import this folder, which builds on it: see oxlint.config.ts.`,
    });
  if ([...pure, ...inBrowser].some((path) => `${layer}/${folder}`.startsWith(path)))
    patterns.push({ regex: "^node:", message: `${folder ?? layer} must stay free of input and output.` });
  return { "no-restricted-imports": ["error", { patterns }] } as never;
}

const importOverrides = [
  ...Object.entries(layers).flatMap(([layer, { folders }]) => [
    { files: [`src/${layer}/**`], rules: importRules(layer) },
    ...folders.map((folder) => ({ files: [`src/${layer}/${folder}/**`], rules: importRules(layer, folder) })),
  ]),
  ...Object.entries(directImports).map(([files, allowed]) => {
    const layer = files.split("/")[0]!;
    const folder = layers[layer]!.folders.find((name) => files.startsWith(`${layer}/${name}/`));
    return { files: [`src/${files}`], rules: importRules(layer, folder, [allowed]) };
  }),
];

export default defineConfig({
  plugins: ["typescript", "unicorn", "oxc", "import", "promise"],
  categories: { correctness: "error", suspicious: "error", perf: "error" },
  options: { typeAware: true },
  ignorePatterns: ["dist", "node_modules", "notebooks"],
  rules: {
    "typescript/no-explicit-any": "error",
    "typescript/switch-exhaustiveness-check": ["error", { considerDefaultExhaustiveForUnions: true }],
    "typescript/no-floating-promises": "error",
    "typescript/consistent-type-imports": "error",
    "typescript/no-unsafe-type-assertion": "off",
    "typescript/consistent-return": "off",
    "import/no-cycle": ["error", { ignoreTypes: false }],
    "import/no-unassigned-import": "off",
    "no-await-in-loop": "off",
    "no-shadow": "off",
    "oxc/no-map-spread": "off",
    // It means Express; Fastify waits for the promise.
    "oxc/no-async-endpoint-handlers": "off",
    "no-underscore-dangle": "off",
    "unicorn/no-array-sort": "off",
    "unicorn/no-array-reverse": "off",
    "unicorn/consistent-function-scoping": "off",
    "unicorn/prefer-add-event-listener": "off",
    "unicorn/require-post-message-target-origin": "off",
    "unicorn/prefer-set-has": "off",
    eqeqeq: "error",
    "no-console": "error",
  },
  overrides: [
    ...importOverrides,
    {
      // A function fits on one screen, with its comments.
      files: ["src/**"],
      rules: { "max-lines-per-function": ["error", { max: 70, IIFEs: true }] },
    },
    // A solution may import exactly what the entry point `paxoslab/core` exports.
    { files: ["src/judge/core/public-core.ts"], rules: { "no-restricted-imports": "off" } },
    {
      // It assembles a kernel for the browser from the inner parts of the real one, and offers the entry points to cells.
      files: ["src/lab/client/in-browser/**"],
      rules: { "no-restricted-imports": "off" },
    },
    {
      files: pure.map((layer) => `src/${layer}/**`),
      rules: {
        "no-restricted-globals": ["error", "Date", "performance", "process", "setTimeout", "crypto"] as never,
        "no-restricted-properties": [
          "error",
          {
            object: "Math",
            property: "random",
            message: "Draw from the seeded generator in protocols/core/random.ts.",
          },
          { object: "Date", property: "now", message: "Virtual time comes from the simulator." },
          {
            object: "Map",
            property: "groupBy",
            message: "Node 20 has none, and a notebook may run on it: groupedBy.",
          },
        ] as never,
      },
    },
    {
      // They show how long a search takes, and load what draws a figure; what they find out depends on neither.
      files: ["src/tools/verify/**", "src/figures/mime.ts", "src/figures/playback/html.ts"],
      rules: { "no-restricted-globals": "off" },
    },
    {
      // AssemblyScript has no `import type`, its enums are numbers, and it has integers of 64 bits.
      files: ["src/engine/check/assembly/**"],
      rules: {
        "typescript/consistent-type-imports": "off",
        "typescript/no-unsafe-enum-comparison": "off",
        "typescript/no-unnecessary-type-parameters": "off",
        "no-loss-of-precision": "off",
      },
    },
    {
      files: ["src/cli/**", "bench/**", "test/**"],
      rules: { "no-console": "off" },
    },
    {
      // A test takes a session apart into the functions it needs; none of them uses `this`.
      files: ["test/**"],
      rules: { "typescript/unbound-method": "off" },
    },
  ],
});
