import { buildAstroPackage } from "./astro-package.ts";
import { buildEnginePackage } from "./engine-package.ts";
import type { NpmPackage } from "./npm-package.ts";
import { getProgramPackage } from "./program-package.ts";

/** Returns the four npm packages: yichus, evenly, receipts and the Astro integration. */
export async function buildAllPackages(): Promise<readonly NpmPackage[]> {
  return [
    await getProgramPackage("yichus"),
    await getProgramPackage("evenly"),
    await buildEnginePackage(),
    await buildAstroPackage(),
  ];
}
