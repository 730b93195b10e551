// Regenerates engine/audit/audit.mjs from engine/audit/standalone/.
import { writeFile } from "node:fs/promises";
import { auditorFile, bundleAuditor } from "../audit/bundle.ts";

await writeFile(auditorFile, await bundleAuditor());
