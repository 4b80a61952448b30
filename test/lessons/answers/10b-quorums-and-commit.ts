import type { EditableCell } from "../editable-cell.ts";

export const cells: readonly EditableCell[] = [
  {
    id: "cheapest",
    judgedBy: ["cheapest-check"],
    replace: "return { phase1: majority, phase2: majority }; // ← fix me",
    praise: /cheapest: correct/,
    untouched: /finds the sizes with the smallest phase 2/,
    solution:
      "const phase1 = count - takeover;\nconst phase2 = takeover + 1;\nreturn phase2 <= count - steady ? { phase1, phase2 } : null;",
    mistakes: [
      { code: "return { phase1: count - takeover, phase2: takeover + 1 };", seen: /there are no such sizes/ },
      { code: "return { phase1: count, phase2: 1 };", seen: /returns \{ phase1: \d+, phase2: 1 \}/ },
      {
        code: "return { phase1: count - takeover, phase2: takeover };",
        seen: /cheapest returns .* have no member in common/,
      },
    ],
  },
];
