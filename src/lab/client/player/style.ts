import { themeInShadow } from "../../../figures/index.ts";
import { stageStyle } from "../../../figures/stage/index.ts";
import stageCss from "../stage/stage.css?inline";
import playerCss from "./player.css?inline";

/** The styles that the player and the board share. */
export const playerStyle = themeInShadow + playerCss + stageStyle + stageCss;
