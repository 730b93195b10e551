import { spawn } from "node:child_process";
import { inRoot } from "../paths.ts";

/** Renders the pages with Astro into `out`. Returns its exit status. */
export function renderSite(out: string): Promise<number> {
  const astro = inRoot("node_modules", "astro", "bin", "astro.mjs");
  // Rendering allocates many short-lived strings. A larger young generation makes V8 collect garbage less often.
  const args = ["--min-semi-space-size=64", astro, "build", "--silent", "--outDir", out];
  const child = spawn(process.execPath, args, {
    cwd: inRoot(),
    env: {
      NODE_COMPILE_CACHE: inRoot("build", "compile-cache"),
      ...process.env,
      ASTRO_TELEMETRY_DISABLED: "1",
    },
    stdio: ["ignore", "inherit", "inherit"],
  });
  return new Promise((resolve, reject) => {
    child.on("error", reject);
    child.on("close", (code) => resolve(code ?? 1));
  });
}
