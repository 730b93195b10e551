import { spawnSync } from "node:child_process";
import { say } from "receipts/terminal.ts";
import { endService, installPackages, unpackPackages } from "./debian-packages.ts";
import { findNginx, unpackedNginx } from "./servers/nginx.ts";
import { findPgbouncer } from "./servers/pgbouncer.ts";

/** Programs of others that tests try the ledger with: each is the Debian package of its name. */
const programs = [
  {
    name: "hledger",
    here: () => spawnSync("hledger", ["--version"]).status === 0,
    tests: "what evenly exports for it",
  },
  {
    name: "pgbouncer",
    here: () => findPgbouncer() !== undefined,
    tests: "a ledger behind it",
  },
];

/**
 * Installs these programs and nginx on Debian and Ubuntu, where they are missing.
 * Without one its tests are skipped, and say so.
 */
export function installTestPrograms(): void {
  if (findNginx() === undefined) {
    say("Unpacking nginx into build/debian, to try the site on it.");
    unpackPackages(unpackedNginx, "nginx", "nginx-common");
    if (findNginx() === undefined) say("There is no nginx: the site is not tried on it.");
  }
  const missing = programs.filter(({ here }) => !here());
  if (missing.length === 0) return;
  const packages = missing.map(({ name }) => name);
  say(`Installing what tests try the ledger with: ${packages.join(", ")}.`);
  installPackages(...packages);
  // A test starts one of its own; Debian starts one for the whole machine.
  if (packages.includes("pgbouncer")) endService("pgbouncer");
  for (const each of missing.filter(({ here }) => !here())) {
    say(`There is no ${each.name}: ${each.tests} is not tested.`);
  }
}
