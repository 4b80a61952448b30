import { writeFileSync } from "node:fs";
import { build } from "../../dev/build.ts";
import { apiReport, reportFile } from "./report.ts";

await build(["programs"]);
writeFileSync(reportFile, apiReport());
