import { openingLevel, rounds } from "../../../course/repair/index.ts";
import { replacedLines } from "./saved-rules.ts";

interface ProgramProps {
  readonly lines: readonly string[];
  /** Whether each line has its name in Paxos. */
  readonly isNamed?: boolean;
}

/** The learner's lines so far. */
export const Program = ({ lines, isNamed = false }: ProgramProps) =>
  lines.length === 0 ? null : (
    <div class={isNamed ? "program named" : "program"}>
      {!isNamed && <p class="soft">Your program so far</p>}
      <ol>
        {lines.map((line, index) => {
          const round = rounds[index]!;
          return (
            <li key={index}>
              {isNamed && <span>{round.term}</span>}
              <code>
                {round.rule.name}: {line}
              </code>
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
