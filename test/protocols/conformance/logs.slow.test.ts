import { logSuites } from "./log-suites.ts";

// The first seeds of every suite. logs.campaign.test.ts runs all of them.
for (const suite of Object.values(logSuites).flat()) suite(0.3);
