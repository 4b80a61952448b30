import { render } from "preact";
import { loadLevel } from "../board/lazy-level.tsx";
import { adoptLevels } from "../board/results.ts";
import { keepKeysIn } from "./keys.ts";

/** Replaces the picture of a level with the game. If the game cannot be loaded, the picture stays. */
export async function mountLevel(output: HTMLElement): Promise<void> {
  await adoptLevels(null, { levels: {} });
  const Level = await loadLevel(Number(output.dataset["level"]));
  keepKeysIn(output);
  output.replaceChildren();
  render(
    <>
      <Level />
      <p style={{ margin: "0.4em 0 0", opacity: 0.75 }}>
        A win in this notebook is not recorded in your progress in the lab.
      </p>
    </>,
    output,
  );
}
