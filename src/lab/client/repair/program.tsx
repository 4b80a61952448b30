import { openingLevel, rounds } from "../../../course/repair/index.ts";
import { replacedLines } from "./repairing.tsx";

interface ProgramProps {
  readonly lines: readonly string[];
  /** The index of the line that a run has shown to be wrong. */
  readonly guilty?: number | undefined;
  /** Whether the last line only stands in for a rule that the learner has yet to supply. */
  readonly isLastOurs?: boolean;
  /** Whether each line has its name in Paxos, instead of its question. */
  readonly isNamed?: boolean;
}

/** The learner's lines so far. */
export const Program = ({ lines, guilty, isLastOurs, isNamed = false }: ProgramProps) => (
  <div class={isNamed ? "program named" : "program"}>
    {!isNamed && <p class="soft">The program so far</p>}
    <ol>
      {lines.map((line, index) => {
        const round = rounds[index]!;
        return (
          <li key={index} class={index === guilty ? "guilty" : undefined}>
            <span>
              {isNamed ? round.term : round.question}
              {isLastOurs && index === lines.length - 1 && " Our first try:"}
            </span>
            <code>
              {round.rule.name}: {line}
            </code>
            {index === guilty && <strong>✕ bug</strong>}
            {replacedLines(openingLevel, index, round)
              .filter((earlier) => earlier !== line)
              .map((earlier) => (
                <small key={earlier}>
                  Your earlier rule: <code>{earlier}</code>
                </small>
              ))}
          </li>
        );
      })}
    </ol>
  </div>
);
