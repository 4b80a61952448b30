import type { Puzzle } from "../../../course/levels/index.ts";

/** A level's situation, and the line that is wrong in it. */
export function Briefing({ briefing, bug, ownLine }: Puzzle & { readonly ownLine: string | undefined }) {
  const correctLine = bug?.correctLine ?? ownLine;
  const label = bug?.wrongLine === undefined ? "deleted" : bug.correctLine ? "correct" : "yours";
  return (
    <>
      <p>{briefing}</p>
      {bug && (
        <p class="diff">
          <span class="soft">{bug.where}:</span>
          {correctLine && (
            <del>
              <small>{label}</small> <code>{correctLine}</code>
            </del>
          )}
          {bug.wrongLine && (
            <ins>
              <small>bug</small> <code>{bug.wrongLine}</code>
            </ins>
          )}
        </p>
      )}
    </>
  );
}
