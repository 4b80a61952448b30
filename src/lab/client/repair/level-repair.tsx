/** The repair that follows the win of a level. It is loaded only for the levels that have one. */
import { levelRepairs } from "../../../course/repair/index.ts";
import type { SavedRepair } from "../../shared/level-results.ts";
import repairCss from "./repair.css?inline";
import { praiseFor, Repairing, usableRepairs } from "./repairing.tsx";
import { Around, type Backdrop } from "./scene.tsx";

interface LevelRepairProps {
  readonly title: string;
  readonly backdrop: Backdrop;
  readonly onPass: (repair: SavedRepair) => void;
  readonly onBack: () => void;
}

export type LevelRepair = ReturnType<typeof levelRepair>;

export const levelRepair = (level: number, repair = levelRepairs[level]!) => ({
  css: repairCss,
  restore: (saved: readonly SavedRepair[] | undefined) => usableRepairs(saved, [repair])[0],
  praise: (passed: SavedRepair) =>
    `${praiseFor(level, 0, repair, passed)} The checker found no flaw in ${passed.states.toLocaleString("en")} states, with three servers and short logs.`,
  View: ({ title, backdrop, onPass, onBack }: LevelRepairProps) => {
    const aside = (
      <button type="button" class="link rules" onClick={onBack}>
        Back to your run
      </button>
    );
    return (
      <Around.Provider
        value={{ title, progress: "the repair", aside: () => aside, isContinued: { current: true } }}
      >
        <Repairing level={level} repairs={[repair]} earlier={[]} backdrop={backdrop} onPass={onPass} />
      </Around.Provider>
    );
  },
});
