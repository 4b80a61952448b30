/** The worker that searches for hints, so that the board never waits for the model checker. */
import { Adviser } from "../../../tools/board/index.ts";
import { levelNumbered } from "../../../course/levels/index.ts";
import type { ProtocolTypes, Script } from "../../../protocols/core/index.ts";

interface Question {
  readonly level: number;
  readonly moves: readonly Script<ProtocolTypes>[];
}

/** A worker serves one level, and gets one question at a time. */
let adviser: Adviser<ProtocolTypes> | undefined;

async function answer({ level, moves }: Question): Promise<void> {
  adviser ??= new Adviser((await levelNumbered(level).load()).model);
  postMessage(adviser.advise(moves));
}

export const receive = (question: Question): void => void answer(question).catch(reportError);
