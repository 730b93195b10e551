import { astroPackage } from "./astro-package.ts";
import { enginePackage } from "./engine-package.ts";
import type { NpmPackage } from "./npm-package.ts";
import { programPackage } from "./program-package.ts";

/** Returns the four npm packages: yichus, evenly, receipts and the Astro integration. */
export async function allPackages(): Promise<readonly NpmPackage[]> {
  return [
    await programPackage("yichus"),
    await programPackage("evenly"),
    await enginePackage(),
    await astroPackage(),
  ];
}
