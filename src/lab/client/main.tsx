import "@fontsource-variable/source-serif-4/opsz.css";
import "@fontsource-variable/source-serif-4/opsz-italic.css";
import { localHost } from "./local/local-host.ts";
import { takePageKeyFromUrl } from "./local/page-key.ts";
import { start } from "./start.tsx";

takePageKeyFromUrl();
start(localHost);
