import { accept } from "receipts/command-line.ts";
import { runAsScript } from "./run-command.ts";

await runAsScript(accept);
