import { useState } from "preact/hooks";
import { unlessNegated, type RuleQuestion, type Table } from "../../../course/repair/index.ts";
import { maxLineLength } from "../../shared/level-results.ts";
import { tabulateLine } from "./checker.ts";
import { useWork, type Work } from "./use-work.ts";

export interface RuleInput {
  readonly question: RuleQuestion;
  /** How each line so far has been defeated. */
  readonly defeats: ReadonlyMap<string, string>;
  /** The line that was typed last, or null if the editor has not been used. */
  readonly draft: string | null;
  readonly mistake: string | null;
  readonly work: Work;
  readonly onCard: (index: number) => void;
  readonly onLine: (line: string) => void;
}

/** Resolves to a few words on the flaw of a rule, or to null if it holds. */
type Judge = (line: string, table: Table, signal: AbortSignal) => Promise<string | null> | string | null;

const tooLong = `A line can have at most ${maxLineLength} characters.`;

/** Takes a card or a typed line to its judge. */
export function useRuleInput(question: RuleQuestion, cardTables: readonly Table[], judge: Judge): RuleInput {
  const [defeats, setDefeats] = useState<RuleInput["defeats"]>(new Map());
  const [typed, setTyped] = useState<Pick<RuleInput, "draft" | "mistake">>({ draft: null, mistake: null });
  const work = useWork();
  const submit = async (line: string, table: Table, signal: AbortSignal): Promise<void> => {
    const flaw = await judge(line, table, signal);
    if (flaw !== null) setDefeats(new Map(defeats).set(line, flaw));
  };
  const onCard = (index: number): void => {
    setTyped({ draft: null, mistake: null });
    work.start(async (signal) => submit(question.cards[index]!.line, cardTables[index]!, signal));
  };
  const onLine = (draft: string): void => {
    setTyped({ draft, mistake: null });
    work.start(async (signal) => {
      const result =
        draft.length > maxLineLength
          ? { mistake: tooLong }
          : unlessNegated(question, await tabulateLine(question, draft, signal));
      if ("table" in result) return submit(draft, result.table, signal);
      setTyped({ draft, mistake: result.mistake });
    });
  };
  return { question, defeats, ...typed, work, onCard, onLine };
}
