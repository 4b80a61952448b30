import { exitCodes } from "../../platform/command/index.ts";

export const gradeExitCode = exitCodes({
  ok: [0, "all submissions were graded, whatever their scores"],
  notJudged: [
    1,
    "the grader failed on the listed submissions; run it again, or set their points in the course file",
  ],
  file: [3, "a file or folder is missing or cannot be written"],
  weak: [4, "this machine cannot isolate submissions securely"],
  look: [
    5,
    "graded, but the listed items need review: a file that is unreadable, unused or unchecked, or a doubtful owner, time or adjustment",
  ],
  interrupted: [130, "interrupted"],
});

export const semesterInitExitCode = exitCodes({
  ok: [0, "the course file and the folders were created"],
  file: [3, "the course file already exists or cannot be written"],
});

export const forgetExitCode = exitCodes({
  ok: [0, "the files were listed or, with --yes, deleted"],
  file: [3, "the folder is missing, or a file cannot be read or deleted"],
});

export const examExitCode = exitCodes({
  ok: [0, "the papers and the key were written"],
  file: [4, "a file already exists or cannot be written; nothing was overwritten"],
  bug: [70, "a key could not be confirmed, or no question was found; nothing was written"],
});

export const doctorExitCode = exitCodes({
  ok: [0, "submissions can be isolated securely"],
  weak: [1, "only weak isolation is available"],
});
