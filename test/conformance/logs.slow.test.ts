import { inTurn } from "../turns.ts";
import { logSuites } from "./log-suites.ts";

// The first seeds of each suite. logs.campaign.test.ts runs all of them.
for (const suite of inTurn(Object.values(logSuites).flat())) suite(0.3);
