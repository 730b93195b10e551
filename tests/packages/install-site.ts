import fs from "node:fs";
import path from "node:path";
import { inRoot } from "../../scripts/common/paths.ts";
import { runScript } from "./pages-runner.ts";

/** Has an install of each Astro version, for all test processes. `npm ci` clears it. */
const installsDirectory = inRoot("node_modules", ".cache", "astro-installs");

/** Runs `npm install` in a site that pins Astro. It starts from a shared install of that version, so npm adds only the rest. */
export async function installSite(site: string): Promise<void> {
  const { dependencies } = JSON.parse(fs.readFileSync(path.join(site, "package.json"), "utf8"));
  const shared = await installAstro(dependencies.astro, dependencies["@astrojs/mdx"]);
  const link = fs.statSync(shared).dev === fs.statSync(site).dev ? "--link" : "";
  // npm rewrites both lock files in place, so they must not be hard links.
  const script = `cp --archive ${link} "$shared/node_modules" .
    cp "$shared/package-lock.json" .
    rm node_modules/.package-lock.json
    npm install`;
  await runScript(site, script, { shared });
}

async function installAstro(astro: string, mdx: string): Promise<string> {
  const directory = path.join(installsDirectory, `${astro}-${mdx}`);
  if (fs.existsSync(directory)) return directory;
  fs.mkdirSync(installsDirectory, { recursive: true });
  const staging = fs.mkdtempSync(`${directory}-`);
  await runScript(staging, `echo {} >package.json; npm install astro@${astro} @astrojs/mdx@${mdx}`);
  try {
    fs.renameSync(staging, directory);
  } catch (error) {
    // Another process may have finished first.
    if (!fs.existsSync(directory)) throw error;
    fs.rmSync(staging, { recursive: true });
  }
  return directory;
}
