import { logSuites } from "./log-suites.ts";

for (const suite of Object.values(logSuites).flat()) suite();
