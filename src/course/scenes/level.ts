import { show } from "../../figures/index.ts";
import { level } from "../levels/index.ts";

/** Shows the level that has this number. */
export async function showLevel(number: number): Promise<void> {
  show(await level(number));
}
