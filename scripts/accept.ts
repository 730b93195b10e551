import { accept } from "receipts/command-line.ts";
import { runAsScript } from "./common/run-command.ts";

await runAsScript(accept);
