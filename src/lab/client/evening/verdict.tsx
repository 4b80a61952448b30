import type { BoardView } from "../../../course/evening/index.ts";

/** The result of a game, and the reason for it. */
export function Verdict({
  result: { ending, scenes },
}: {
  readonly result: NonNullable<BoardView["result"]>;
}) {
  return (
    <>
      <p class="verdict" data-verdict={ending.verdict}>
        {ending.text}
      </p>
      <p>{scenes.find(({ isDecisive }) => isDecisive)?.text ?? "No proposal got the votes of a majority."}</p>
    </>
  );
}
