import { testLogOf } from "./log-suites.ts";

// All its storms are in logs.campaign.test.ts.
testLogOf("viewstamped-replication", 0.3);
