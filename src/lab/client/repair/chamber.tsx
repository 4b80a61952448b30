import type { ComponentChildren } from "preact";
import { useMemo } from "preact/hooks";
import { chamberStyle, drawSeats } from "../../../figures/chamber/index.ts";
import type { Meeting } from "../../../course/repair/finale/index.ts";
import { plans } from "../../../course/repair/play/index.ts";
import { formatList } from "../../../text/index.ts";
import { SheetSvg } from "../player/sheet-svg.tsx";

export function Chamber({
  meeting,
  children,
}: {
  readonly meeting: Meeting;
  readonly children?: ComponentChildren;
}) {
  const { votes, signed } = meeting;
  const counts = plans.map((plan) => `${votes.filter((vote) => vote === plan).length} vote for the ${plan}`);
  const result = signed.length === 0 ? "Nothing is signed" : `The ${signed.join(" and the ")} are signed`;
  return (
    <div class="chamber" role="status">
      <style>{chamberStyle}</style>
      <p class="spoken">{`Of ${votes.length} seats, ${formatList(counts)}. ${result}.`}</p>
      <SheetSvg {...useMemo(() => drawSeats({ ...meeting, values: plans }), [meeting])} />
      <p>{children}</p>
    </div>
  );
}
