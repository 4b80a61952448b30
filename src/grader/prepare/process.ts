/** The entry point of the process that parses submissions one at a time, and may crash. `Preparer` starts it. */
import { guardThisProcess } from "../../tools/step-guard/index.ts";
import { notebookProgram, type NotebookRequest } from "./notebook-program.ts";
import { prepareSubmission, type SourceRules } from "../../judge/submission/read.ts";

export type PrepareRequest = { readonly text: string; readonly rules: SourceRules } | NotebookRequest;

guardThisProcess();
process.on("message", (request: PrepareRequest) => {
  process.send!(
    "cells" in request ? notebookProgram(request) : prepareSubmission(request.text, request.rules),
  );
});
process.on("disconnect", () => process.exit(0));
