// This module is loaded only by commands that write an HTML page.
import { mimeBundle, type Figure } from "../../figures/index.ts";
import { renderHtml, type Cell } from "../../kernel/ipynb/index.ts";

/** Renders cells as a self-contained HTML page. */
export const reportPage = async (cells: readonly Cell[]): Promise<string> =>
  renderHtml({ cells: [...cells], metadata: {}, nbformat: 4, nbformat_minor: 4 });

export const markdownCell = (source: string): Cell => ({ cell_type: "markdown", metadata: {}, source });

export const figureCell = (figure: Figure): Cell => ({
  cell_type: "code",
  metadata: {},
  source: "",
  execution_count: null,
  outputs: [{ output_type: "display_data", data: mimeBundle(figure), metadata: {} }],
});
