import { runAsScript } from "../scripts/common/run-command.ts";
import { benchCommand } from "./command.ts";

await runAsScript(benchCommand);
