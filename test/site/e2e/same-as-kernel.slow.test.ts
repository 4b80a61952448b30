import { inTurn } from "../../support/turns.ts";
import { compareWithKernel } from "./same-as-kernel.ts";

// Between them they use the player, the model checker, the judge and the systems. The campaign compares all lessons.
compareWithKernel(inTurn(["02-single-decree", "11-in-the-wild"]));
