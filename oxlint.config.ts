import { defineConfig } from "oxlint";
import { pureFolders } from "./dev/parts.ts";

export default defineConfig({
  plugins: ["typescript", "unicorn", "oxc", "import", "promise"],
  jsPlugins: ["./dev/import-rule.ts"],
  categories: { correctness: "error", suspicious: "error", perf: "error" },
  options: { typeAware: true },
  ignorePatterns: ["dist", "node_modules", "notebooks"],
  rules: {
    "typescript/no-explicit-any": "error",
    "typescript/switch-exhaustiveness-check": ["error", { considerDefaultExhaustiveForUnions: true }],
    "typescript/no-floating-promises": "error",
    "typescript/consistent-type-imports": "error",
    "typescript/no-unsafe-type-assertion": "off",
    // We use `never` on purpose, for a value whose type only its producer and its consumer know.
    "typescript/no-unsafe-never": "off",
    // `void (await …)` keeps a callback from returning a value, and `void signal.value` subscribes to a signal.
    "typescript/no-meaningless-void-operator": "off",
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
    // A stub imports what its solution will need.
    { files: ["exercises/*/*.ts"], excludeFiles: ["**/*.test.ts"], rules: { "no-unused-vars": "off" } },
    // A test may supply only the fields that the code reads.
    { files: ["test/**"], rules: { "typescript/no-unsafe-class-instance-assignment": "off" } },
    { files: ["src/**"], rules: { "parts/imports": "error" } },
    {
      // A function fits on one screen, with its comments.
      files: ["src/**"],
      rules: { "max-lines-per-function": ["error", { max: 70, IIFEs: true }] },
    },
    {
      files: pureFolders.map((folder) => `src/${folder}/**`),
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
      files: ["src/cli/**", "src/*/commands/**", "src/platform/command/**", "bench/**", "test/**"],
      rules: { "no-console": "off" },
    },
    {
      // A test takes a session apart into the functions it needs; none of them uses `this`.
      files: ["test/**"],
      rules: { "typescript/unbound-method": "off" },
    },
  ],
});
