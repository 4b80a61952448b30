import type { EditableCell } from "../editable-cell.ts";

const nobodyNeedsIt = "needs.every((first) => first === null || first > slot)";

export const cells: readonly EditableCell[] = [
  {
    id: "may-forget",
    judgedBy: ["may-forget-check"],
    replace: "return !needs.includes(slot); // ← fix me",
    praise: /mayForget(?:: correct| is right)/,
    untouched: /keeps an entry that is not known to be chosen/,
    solution: `return slot < snapshotBelow && ${nobodyNeedsIt};`,
    mistakes: [
      { code: "return slot < snapshotBelow;", seen: /keeps an entry that another node still needs/ },
      { code: `return slot < chosenBelow && ${nobodyNeedsIt};`, seen: /chosen, but not in its snapshot/ },
      {
        code: `return slot <= snapshotBelow && ${nobodyNeedsIt};`,
        seen: /must keep this entry, but deletes it/,
      },
      {
        code: "return slot < snapshotBelow && needs.every((first) => first !== null && first > slot);",
        seen: /does not wait for a silent node/,
      },
    ],
  },
];
