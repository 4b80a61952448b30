/** Parses YAML within limits. It has its own index so that other users of `files` do not load the parser. */
export { parseYamlDocument, type YamlLimits } from "./document.ts";
export { parseYaml } from "./parse.ts";
