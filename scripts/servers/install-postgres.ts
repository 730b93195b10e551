import { statSync } from "node:fs";
import path from "node:path";
import { printLine } from "@receipts/command-line/terminal.ts";
import {
  binDirVariable,
  cachedPrefix,
  findInstallation,
  type Installation,
} from "@receipts/postgres/installations.ts";
import { inRoot } from "../common/paths.ts";
import { hasMicromamba, installCondaPackage } from "../install/conda-packages.ts";
import { canInstallPackages, disableService, installPackages } from "../install/debian-packages.ts";

const condaPackage = "postgresql=18.6";

/**
 * Returns the preferred PostgreSQL installation. If there is none, installs one from conda-forge into the
 * project's cache or, failing that, Debian's package. Returns undefined when neither works.
 */
export async function findOrInstallPostgres(): Promise<Installation | undefined> {
  const installed = findInstallation();
  if (installed !== undefined || process.env[binDirVariable]) return installed;
  return (await installFromCondaForge()) ?? (await installFromDebian());
}

async function installFromCondaForge(): Promise<Installation | undefined> {
  if (!hasMicromamba() || !serverCanRead(inRoot("node_modules"))) return undefined;
  const prefix = path.join("node_modules", cachedPrefix);
  printLine(
    `PostgreSQL was not found. Installing ${condaPackage} from conda-forge into ${prefix}.`,
  );
  await installCondaPackage(condaPackage, inRoot(prefix));
  return findInstallation();
}

async function installFromDebian(): Promise<Installation | undefined> {
  if (!canInstallPackages()) return undefined;
  printLine("PostgreSQL was not found. Installing the postgresql package with apt-get.");
  // Stop the service only if this installation created it. An existing one, such as that of an older version, is left
  // running.
  const hadClusters = statSync("/etc/postgresql", { throwIfNoEntry: false }) !== undefined;
  await installPackages([["postgresql"]]);
  const installation = findInstallation();
  if (installation !== undefined && !hadClusters) await disableService("postgresql");
  return installation;
}

/**
 * Returns whether the server's user can reach a directory. Under root the server runs as `nobody`, who cannot enter a
 * private directory such as root's home.
 */
function serverCanRead(directory: string): boolean {
  if (process.getuid?.() !== 0) return true;
  const othersMayEnter = (statSync(directory).mode & 0o001) !== 0;
  const parent = path.dirname(directory);
  return othersMayEnter && (parent === directory || serverCanRead(parent));
}
