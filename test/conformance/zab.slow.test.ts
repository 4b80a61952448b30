import { testLogOf } from "./log-suites.ts";

// All its storms are in logs.campaign.test.ts.
testLogOf("zab", 0.3);
