/** Keeps typing inside an output. JupyterLab would take x for the command to cut the cell, and the arrows to move between cells. */
export function keepKeysIn(output: HTMLElement): void {
  output.addEventListener("keydown", (event) => {
    const { key, shiftKey, ctrlKey, metaKey } = event;
    const runsCell = key === "Enter" && (shiftKey || ctrlKey || metaKey);
    const saves = key === "s" && (ctrlKey || metaKey);
    if (!runsCell && !saves) event.stopPropagation();
  });
}
