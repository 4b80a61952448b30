import { defineConfig } from "vite";
import { inlineLicences } from "../../../../dev/licences.ts";
import { treeshake } from "../../../../dev/side-effects.ts";
import { browserTargets } from "../../../platform/browsers/index.ts";

/** The single scripts that pages embed: the board for the page of `verify --explore`, and the others for notebook outputs. */
const scripts = {
  player: { entry: "src/lab/client/player/embedded.ts", name: "paxoslabPlayer" },
  board: { entry: "src/lab/client/board/standalone.tsx", name: "paxoslabBoard" },
  levels: { entry: "src/lab/client/notebook/levels.ts", name: "paxoslabLevels" },
  knob: { entry: "src/lab/client/notebook/knob.tsx", name: "paxoslabKnob" },
};

/** The mode names the script to build. */
export default defineConfig(({ mode }) => ({
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  plugins: [inlineLicences],
  resolve: {
    alias: {
      "node:crypto": `${import.meta.dirname}/../in-browser/node/crypto.ts`,
      "../in-browser/start-worker.ts": `${import.meta.dirname}/../notebook/start-worker.ts`,
    },
  },
  build: {
    outDir: `dist/lab/${mode}`,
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
