/**
 * The entry point of the standalone player, for hosts that do not include it, such as JupyterLab and exported lessons.
 */
import { mountAll } from "./mount.tsx";

mountAll(document);
