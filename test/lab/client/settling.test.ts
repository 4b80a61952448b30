import { signal } from "@preact/signals";
import { expect, test } from "vitest";
import {
  cellModel,
  type CellModel,
  type CodeCellModel,
  type ProseCellModel,
} from "../../../src/lab/client/model/cell.ts";
import { settleAnswers } from "../../../src/lab/client/question/settling.ts";

const source = "Who wins?\n\n- Bandra\n- Kurla\n\n<details><summary>Answer</summary>\n\nKurla.\n\n</details>";

function lesson() {
  const asked = cellModel({ kind: "markdown", id: "ask", source, rightChoice: 1 }) as ProseCellModel;
  const code = { kind: "code", source: "vote()", executionCount: null, outputs: [], run: null } as const;
  const votes = cellModel({ ...code, id: "votes" }) as CodeCellModel;
  const cells = signal<readonly CellModel[]>([asked, votes]);
  settleAnswers({ cells, answer: (cell, answer) => (cell.answer.value = answer) });
  const end = (): void => void (votes.run.value = { kind: "finished", requestId: "a", elapsedMs: 1 });
  return { asked, votes, end };
}

test("settleAnswers submits a choice when the cell is queued and settles it when the run ends", () => {
  const { asked, votes, end } = lesson();
  asked.choice.value = "Bandra";
  expect(asked.answer.value).toBeNull();
  votes.run.value = { kind: "queued" };
  expect(asked.answer.value).toEqual({ choice: "Bandra", isSettled: false });
  end();
  expect(asked.answer.value).toMatchObject({ choice: "Bandra", isSettled: true });
});

test("settleAnswers lets a choice made during a run change until the run ends", () => {
  const { asked, votes, end } = lesson();
  votes.run.value = { kind: "queued" };
  asked.choice.value = "Bandra";
  asked.choice.value = "Kurla";
  expect(asked.answer.value).toBeNull();
  end();
  expect(asked.answer.value).toMatchObject({ choice: "Kurla", isSettled: true });
});

test("settleAnswers leaves a question open if the cell ran without a choice", () => {
  const { asked, end } = lesson();
  end();
  expect(asked.answer.value).toBeNull();
  asked.choice.value = "Kurla";
  expect(asked.answer.value).toBeNull();
});
