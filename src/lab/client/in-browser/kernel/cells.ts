import { courseModule } from "../course-modules.ts";
import { solutionText } from "../storage.ts";
import type { FromWorker } from "../../../../kernel/worker/protocol.ts";
import { CellProcess, type CellText } from "./cell-process.ts";
import { Modules } from "./modules.ts";

const send = (message: FromWorker): void => postMessage(message);
const cells = new CellProcess(new Modules(courseModule, solutionText).import, send);

export const receive = (cell: CellText): void =>
  void cells.run(cell).then((outcome) => send({ kind: "done", cellId: cell.id, outcome }));
