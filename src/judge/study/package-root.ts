import { fileURLToPath } from "node:url";

/** The folder of package.json, seen from src/judge/study and from dist/judge/study alike. */
export const packageRoot = fileURLToPath(new URL("../../../", import.meta.url));
