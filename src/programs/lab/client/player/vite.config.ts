import { defineConfig } from "vite";
import { inlineLicences } from "../../../../../dev/licences.ts";
import { treeshake } from "../../../../../dev/side-effects.ts";
import { browserTargets } from "../../host/browsers.ts";

/** Builds the player as a single script, which notebook outputs embed for hosts that do not include it. */
export default defineConfig({
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  plugins: [inlineLicences],
  build: {
    outDir: "dist/programs/lab/player",
    reportCompressedSize: false,
    target: [...browserTargets],
    rolldownOptions: { treeshake },
    lib: {
      entry: "src/programs/lab/client/player/embedded.ts",
      formats: ["iife"],
      name: "paxoslabPlayer",
      fileName: () => "player.js",
    },
  },
});
