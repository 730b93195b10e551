import { buildAstroPackage } from "../../scripts/pack/astro-package.ts";
import { buildEnginePackage } from "../../scripts/pack/engine-package.ts";
import type { NpmPackage } from "../../scripts/pack/npm-package.ts";
import { getProgramPackage } from "../../scripts/pack/program-package.ts";

const packers = {
  yichus: () => getProgramPackage("yichus"),
  evenly: () => getProgramPackage("evenly"),
  receipts: buildEnginePackage,
  "@receipts/astro": buildAstroPackage,
};

export type PackageName = keyof typeof packers;

const packages = new Map<PackageName, Promise<NpmPackage>>();

/** Packs the current sources as `npm run pack` does, once for all test files of this process. */
export function getPackage(name: PackageName): Promise<NpmPackage> {
  const npmPackage = packages.get(name) ?? packers[name]();
  packages.set(name, npmPackage);
  return npmPackage;
}
