/** The script in the output of a knob. If it can reach the kernel, it replaces the text with a control. */
import { render } from "preact";
import { useState } from "preact/hooks";
import type { Knob, KnobValue, Rerun } from "../../../figures/index.ts";
import { KnobView } from "../lesson/knob-view.tsx";
import { isReachable } from "./kernel-socket.ts";
import { keepKeysIn } from "./keys.ts";
import { Redrawing } from "./redrawing.ts";

const style =
  ".paxoslab-knob .knob{display:flex;gap:.6em;align-items:center}.paxoslab-knob>p:empty{margin:0}";

function Control({ knob, redrawing }: { readonly knob: Knob; readonly redrawing: Redrawing }) {
  const [value, setValue] = useState<KnobValue>(knob.start);
  const turn = (next: KnobValue): void => {
    setValue(next);
    void redrawing.turn(knob.label, next);
  };
  return (
    <>
      <style>{style}</style>
      <KnobView {...{ knob, value, turn }} />
    </>
  );
}

async function mountKnob(output: HTMLElement): Promise<void> {
  const json = output.querySelector('script[type="application/json"]')!.textContent;
  const { knob, rerun } = JSON.parse(json) as { readonly knob: Knob; readonly rerun: Rerun };
  const area = (await isReachable(rerun.kernel)) && output.closest(".jp-OutputArea");
  if (!area) return;
  const first = area.querySelector<HTMLElement & { redrawing?: Redrawing }>(".paxoslab-knob")!;
  const place = document.createElement("div");
  output.querySelector("p")!.replaceWith(place);
  keepKeysIn(place);
  render(<Control knob={knob} redrawing={(first.redrawing ??= new Redrawing(area, rerun))} />, place);
}

mountKnob(document.currentScript!.parentElement!).catch(reportError);
