import { type Knob, type KnobValue, formatKnob } from "../../../figures/index.ts";
import { Button } from "../ui/controls.tsx";

interface KnobProps {
  readonly knob: Knob;
  readonly value: KnobValue;
  readonly turn: (value: KnobValue) => void;
}

export function KnobView({ knob, value, turn }: KnobProps) {
  const { label } = knob;
  switch (knob.kind) {
    case "number": {
      const valueText = formatKnob(knob, value).slice(label.length + 2);
      if (knob.to === null) {
        return (
          <Button onClick={() => turn(Number(value) + knob.step)}>
            {label} {valueText} →
          </Button>
        );
      }
      return (
        <label class="knob">
          <span>{label}</span>
          <input
            type="range"
            min={knob.from}
            max={knob.to}
            step={knob.step}
            value={Number(value)}
            aria-valuetext={valueText}
            onInput={(event) => turn(event.currentTarget.valueAsNumber)}
          />
          <output>{valueText}</output>
        </label>
      );
    }
    case "switch":
      return (
        <label class="knob">
          <input
            type="checkbox"
            role="switch"
            checked={value === true}
            onChange={(event) => turn(event.currentTarget.checked)}
          />
          <span>{label}</span>
        </label>
      );
    case "choice":
      return (
        <label class="knob">
          <span>{label}</span>
          <select value={String(value)} onChange={(event) => turn(event.currentTarget.value)}>
            {knob.choices.map((choice) => (
              <option key={choice}>{choice}</option>
            ))}
          </select>
        </label>
      );
  }
}
