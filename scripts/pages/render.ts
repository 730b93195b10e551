import { spawn } from "node:child_process";
import { inRoot } from "../common/paths.ts";

/** Renders the pages with Astro into `outDirectory`. Returns Astro's exit code. */
export function renderSite(outDirectory: string): Promise<number> {
  const astro = inRoot("node_modules", "astro", "bin", "astro.mjs");
  // Rendering allocates many short-lived strings. A larger young generation makes V8 collect garbage less often.
  const args = ["--min-semi-space-size=64", astro, "build", "--silent", "--outDir", outDirectory];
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
