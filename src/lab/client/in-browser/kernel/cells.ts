import { courseModule } from "../course-modules.ts";
import { solutionText } from "../storage.ts";
import type { FromWorker } from "../../../../kernel/worker/protocol.ts";
import { CellProcess, type CellText } from "./cell-process.ts";
import { Modules } from "./modules.ts";

const send = (message: FromWorker): void => postMessage(message);
const cells = new CellProcess(new Modules(courseModule, solutionText).import, send);

// Almost every lesson imports these, so they load while the reader is still reading. A cell's own import reports any error.
void Promise.allSettled(
  ["paxoslab/figures", "paxoslab/lessons", "paxoslab/player", "paxoslab/scenarios"].map(courseModule),
);

export const receive = (cell: CellText): void =>
  void cells.run(cell).then((outcome) => send({ kind: "done", cellId: cell.id, outcome }));
