import { spawnSync } from "node:child_process";
import { say } from "@receipts/command-line/terminal.ts";
import { chromium, findBrowser, firefox } from "./browser.ts";
import { endService, installPackages, unpackPackages } from "./debian-packages.ts";
import { findNginx, unpackedNginx } from "./servers/nginx.ts";
import { findPgbouncer } from "./servers/pgbouncer.ts";

/** Finding the packages is much faster than importing them. */
const findsPythonPackages =
  "from importlib.util import find_spec; exit(not all(map(find_spec, ['pandas', 'matplotlib', 'ensurepip'])))";

/** Programs of others that the tests use, with their Debian packages. */
const programs = [
  ...[chromium, firefox].map((browser) => ({
    ...browser,
    here: () => findBrowser(browser) !== undefined,
    tests: "the site in that browser",
  })),
  {
    name: "hledger",
    packages: ["hledger"],
    here: () => spawnSync("hledger", ["--version"]).status === 0,
    tests: "evenly's export to it",
  },
  {
    name: "Beancount",
    packages: ["beancount"],
    here: () => spawnSync("bean-check", ["--version"]).status === 0,
    tests: "evenly's Beancount export",
  },
  {
    name: "bubblewrap",
    packages: ["bubblewrap"],
    here: () => spawnSync("bwrap", ["--version"]).status === 0,
    tests: "the sandbox of runs",
  },
  {
    name: "strace",
    packages: ["strace"],
    here: () => spawnSync("strace", ["--version"]).status === 0,
    tests: "the observation of commands",
  },
  {
    name: "Debian's pandas, matplotlib and venv",
    packages: ["python3-pandas", "python3-matplotlib", "python3-venv"],
    here: () => spawnSync("/usr/bin/python3", ["-c", findsPythonPackages]).status === 0,
    tests: "a plot from a virtualenv",
  },
  {
    name: "make and a C compiler",
    packages: ["make", "gcc", "libc6-dev"],
    here: () => ["make", "cc"].every((name) => spawnSync(name, ["--version"]).status === 0),
    tests: "a Makefile and a compiled program",
  },
  {
    name: "jq",
    packages: ["jq"],
    here: () => spawnSync("jq", ["--version"]).status === 0,
    tests: "the workflow step that uses it",
  },
  {
    name: "OpenSSL",
    packages: ["openssl"],
    here: () => spawnSync("openssl", ["version"]).status === 0,
    tests: "a TLS connection to a ledger",
  },
  {
    name: "PgBouncer",
    packages: ["pgbouncer"],
    here: () => findPgbouncer() !== undefined,
    tests: "a ledger behind it",
  },
];

/** Installs these programs and nginx on Debian and Ubuntu, where they are missing, and names those it could not. */
export async function installTestPrograms(): Promise<void> {
  const missing = programs.filter(({ here }) => !here());
  const groups = missing.map(({ packages }) => packages);
  if (missing.length > 0) say(`Installing test dependencies: ${groups.flat().join(", ")}.`);
  await installPackages(groups);
  // A test starts one of its own; Debian starts one for the whole machine.
  if (groups.flat().includes("pgbouncer")) await endService("pgbouncer");
  for (const each of missing.filter(({ here }) => !here())) {
    say(`${each.name} was not found, so ${each.tests} is not tested.`);
  }
  if (findNginx() !== undefined) return;
  say("Unpacking nginx into build/debian to test the site on it.");
  await unpackPackages(unpackedNginx, ["nginx", "nginx-common"]);
  if (findNginx() === undefined) say("nginx was not found, so the site is not tested on it.");
}
