import { show } from "../../../figures/index.ts";
import { beatTheChecker } from "../../repair/index.ts";

/** Starts the game in which you supply the rules and a model checker attacks them. */
export function openingGame(): void {
  show(beatTheChecker());
}
