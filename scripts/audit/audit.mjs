// Forwards to engine/audit/audit.mjs. This file exists because published instructions refer to its path.
import { fileURLToPath } from "node:url";

const auditor = new URL("../../engine/audit/audit.mjs", import.meta.url);
process.argv[1] = fileURLToPath(auditor);
await import(auditor.href);
