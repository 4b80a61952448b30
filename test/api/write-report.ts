import { writeFileSync } from "node:fs";
import { build } from "../../dev/build.ts";
import { generatedPages } from "../docs/reference/pages.ts";
import { apiReport, reportFile } from "./report.ts";

await build(["programs", "player"]);
writeFileSync(reportFile, apiReport());
for (const { file, text } of generatedPages) writeFileSync(file, await text());
