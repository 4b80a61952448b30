import { effect, signal, untracked } from "@preact/signals";
import { useEffect, useMemo } from "preact/hooks";
import type { Output } from "../../host/lessons.ts";
import type { LessonModel } from "../model/lesson.ts";
import { useHost } from "../ui/loading.tsx";

type OutputsById = ReadonlyMap<string, readonly Output[]>;

/**
 * Gives each code cell the outputs that the lesson ships with. They are requested after the first paint, so that they do
 * not delay the text.
 *
 * @returns whether the request has ended.
 */
export function useStoredOutputs(model: LessonModel): boolean {
  const host = useHost();
  const loaded = useMemo(() => signal<OutputsById | null>(null), [model]);
  useEffect(() => {
    host.storedOutputs(model.slug).then(
      (outputs) => (loaded.value = new Map(Object.entries(outputs))),
      (error: Error) => {
        loaded.value = new Map();
        model.message.value = `The figures could not be loaded, so run their cells to see them. ${error.message}`;
      },
    );
    // A reset replaces the cells, which then need their outputs again.
    return effect(() => {
      // An output that has to be covered must never be seen without its cover.
      if (loaded.value) untracked(() => model.updateStaleness());
      for (const cell of model.cells.value) {
        const outputs = loaded.value?.get(cell.id);
        if (outputs && cell.kind === "code") cell.stored.value = outputs;
      }
    });
  }, [model]);
  return loaded.value !== null;
}
