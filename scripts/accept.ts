import { accept } from "receipts/command-line.ts";
import { runAsScript } from "./common/run-command.ts";
import { addPsqlToPath } from "./servers/psql-path.ts";

addPsqlToPath();
await runAsScript(accept);
