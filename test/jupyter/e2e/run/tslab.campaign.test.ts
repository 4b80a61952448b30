import { installPeers } from "../../../support/peers/index.ts";
import { inKernel } from "./in-kernel.ts";

process.env["JUPYTER_PATH"] = installPeers();
inKernel("tslab");
