import { readFileSync } from "node:fs";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../bytes.ts";
import { psqlDriver } from "../paths/block-scripts.ts";
import { readProjectFile } from "../project.ts";

// The driver is copied once into the directory of a Python or psql notebook. It is then an ordinary input, so an upgrade changes
// no accepted run, and pages must keep reading what every released copy prints.

export const pythonDriver = "run_cells.py";

export const driverNames = [pythonDriver, psqlDriver];

/** Every released driver starts with this line. */
const firstLine = "# Executes the cells of a Receipts notebook.";

/** The driver of 0.15.0. */
const earlierPsqlDigests = ["0eafe64abe4abe34ecf703ba26b71c80f132c053a6ae36f82d1a17c2317a59ac"];

/** The driver of 0.12.0 to 0.19.0. It lacks only the entry point `before_cell`. */
const earlierPythonDigest = "1b6fe2c67187be5947102a8d26482c8f0fbf21887b2e30fac1fe635b4c1eeda2";

/** Returns the current content for the path of a driver. */
export function readDriver(file: string): Buffer {
  if (file.endsWith(psqlDriver)) return readFileSync(new URL("./run_cells.sh", import.meta.url));
  return readFileSync(new URL("./run_cells.py", import.meta.url));
}

/** Returns the digests of the drivers that this release and earlier ones copy to a path. */
export function listDriverDigests(file: string): readonly string[] {
  const earlier = file.endsWith(psqlDriver) ? earlierPsqlDigests : [earlierPythonDigest];
  return [...earlier, sha256(readDriver(file))];
}

/** Returns whether a Python driver gives the same output as the current one, which a preview may then execute in its place. */
export function behavesAsCurrentDriver(digest: string): boolean {
  return digest === earlierPythonDigest || digest === sha256(readDriver(pythonDriver));
}

/** Returns the path of the driver, if the command needs one. */
export function listDrivers(id: string, command: readonly string[]): readonly string[] {
  return driverNames.filter((name) => command.includes(name)).map((name) => `${id}/${name}`);
}

/** Refuses a file in the driver's place, unless it is a driver or the run has accepted it. */
export function checkDriver(file: string, run: Run | undefined): string | undefined {
  const bytes = readProjectFile(file);
  if (bytes === undefined || bytes.toString().split("\n")[0]?.trim() === firstLine)
    return undefined;
  const accepted = run?.materials.find(({ name }) => name === file)?.digest?.sha256;
  if (accepted === sha256(bytes)) return undefined;
  return `the cells need the name ${file} for their driver, but that file is another program. Rename it, or choose another ID`;
}
