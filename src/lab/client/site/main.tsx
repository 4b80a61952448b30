import { deferEditorsUntil } from "../editor/lazy.ts";
import { firstResult } from "./background.ts";
import { startSite } from "./start-site.ts";
import { siteHost } from "./site-host.ts";

deferEditorsUntil(firstResult);
startSite(siteHost);
