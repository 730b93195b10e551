import { runAsScript } from "../scripts/run-command.ts";
import { benchCommand } from "./command.ts";

await runAsScript(benchCommand);
