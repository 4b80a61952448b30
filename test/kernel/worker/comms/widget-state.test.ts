import { expect, it } from "vitest";
import { widgetData, WidgetState } from "../../../../src/kernel/worker/comms.ts";

it("widgetData defaults to anywidget for state with an _esm module", () => {
  expect(widgetData({ state: { _esm: "", count: 0 } })).toMatchObject({
    state: { _model_module: "anywidget", _view_name: "AnyView", count: 0 },
    buffer_paths: [],
  });
  const slider = { state: { _model_module: "@jupyter-widgets/controls" }, buffer_paths: [["a"]] };
  expect(widgetData(slider)).toEqual(slider);
});

it("WidgetState keeps binary buffers at their paths until an update replaces them", () => {
  const widget = new WidgetState();
  const [first, second] = [Uint8Array.of(1), Uint8Array.of(2)];
  widget.apply({ state: { a: { list: [null] }, n: 1 }, buffer_paths: [["a", "list", 0], ["b"]] }, [
    first,
    second,
  ]);
  expect(widget.apply({ method: "update", state: { b: 3 } }, [])).toBe(true);
  expect(widget.apply({ method: "custom", content: 1 }, [])).toBe(false);
  expect(widget.update).toEqual({
    data: { method: "update", state: { a: { list: [null] }, n: 1, b: 3 }, buffer_paths: [["a", "list", 0]] },
    buffers: [first],
  });
});
