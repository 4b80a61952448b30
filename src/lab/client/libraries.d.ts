/** The path that imports the real KaTeX, bypassing the alias to `light/katex.ts`. */
declare module "katex/dist/katex.mjs" {
  export { renderToString } from "katex";
}
