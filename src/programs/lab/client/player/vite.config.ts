import { defineConfig } from "vite";
import { inlineLicences } from "../../../../../dev/licences.ts";
import { treeshake } from "../../../../../dev/side-effects.ts";
import { browserTargets } from "../../host/browsers.ts";

/** The single scripts that pages embed: the player in notebook outputs, and the board in the page of `verify --explore`. */
const scripts = {
  player: { entry: "src/programs/lab/client/player/embedded.ts", name: "paxoslabPlayer" },
  board: { entry: "src/programs/lab/client/board/standalone.tsx", name: "paxoslabBoard" },
};

/** The mode names the script to build. */
export default defineConfig(({ mode }) => ({
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  plugins: [inlineLicences],
  build: {
    outDir: `dist/programs/lab/${mode}`,
    reportCompressedSize: false,
    target: [...browserTargets],
    rolldownOptions: { treeshake },
    lib: {
      ...scripts[mode as keyof typeof scripts],
      formats: ["iife"],
      fileName: () => `${mode}.js`,
    },
  },
}));
