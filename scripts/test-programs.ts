import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { say } from "@receipts/command-line/terminal.ts";
import { chromium, findBrowser, firefox, japaneseFont } from "./browser.ts";
import { endService, installPackages, unpackPackages } from "./debian-packages.ts";
import { findNginx, unpackedNginx } from "./servers/nginx.ts";
import { findPgbouncer } from "./servers/pgbouncer.ts";

export type TestProgram = {
  readonly name: string;
  readonly packages: readonly string[];
  readonly here: () => boolean;
  readonly tests: string;
  /** The nightly test files that need it, if no other file does. */
  readonly onlyFor?: readonly string[];
};

const moreApplications = "tests/clients/more-applications.test.ts";

export const psql: TestProgram = {
  name: "psql",
  packages: ["postgresql-client"],
  here: () => spawnSync("psql", ["--version"]).status === 0,
  tests: "a race of its commands",
};

export const django: TestProgram = {
  name: "Debian's Django",
  packages: ["python3-django", "python3-psycopg2", "gunicorn"],
  here: () => hasPythonPackages("django", "psycopg2", "gunicorn"),
  tests: "a race of a Django application",
};

export const sqlAlchemy: TestProgram = {
  name: "Debian's SQLAlchemy",
  packages: ["python3-sqlalchemy", "python3-flask", "python3-psycopg2", "gunicorn"],
  here: () => hasPythonPackages("sqlalchemy", "flask", "psycopg2", "gunicorn"),
  tests: "a race of a SQLAlchemy application",
  onlyFor: [moreApplications],
};

export const rails: TestProgram = {
  name: "Debian's Rails",
  packages: ["ruby-railties", "ruby-activerecord", "ruby-bundler", "ruby-pg", "puma"],
  here: () =>
    spawnSync("/usr/bin/ruby", ["-e", "%w[railties activerecord bundler pg puma].each { gem _1 }"])
      .status === 0,
  tests: "a race of a Rails application",
  onlyFor: [moreApplications, "tests/packages/application-quick-starts.test.ts"],
};

export const jdbc: TestProgram = {
  name: "A JDK with Debian's JDBC driver",
  packages: ["default-jdk-headless", "libpostgresql-jdbc-java"],
  here: () =>
    existsSync("/usr/share/java/postgresql.jar") && spawnSync("javac", ["-version"]).status === 0,
  tests: "a race of a JDBC application",
  onlyFor: [moreApplications],
};

/** Programs of others that the tests use, with their Debian packages. */
const programs: readonly TestProgram[] = [
  psql,
  django,
  sqlAlchemy,
  rails,
  jdbc,
  ...[chromium, firefox].map((browser) => ({
    ...browser,
    here: () => findBrowser(browser) !== undefined,
    tests: "the site in that browser",
  })),
  { ...japaneseFont, tests: "the layout of Japanese text" },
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
    here: () => hasPythonPackages("pandas", "matplotlib", "ensurepip"),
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
export async function installTestPrograms(
  willRun: (nightlyFile: string) => boolean,
): Promise<void> {
  const missing = programs.filter(
    ({ here, onlyFor }) => (onlyFor?.some(willRun) ?? true) && !here(),
  );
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

/** Finding the packages is much faster than importing them. */
function hasPythonPackages(...names: readonly string[]): boolean {
  const script =
    "import sys; from importlib.util import find_spec; exit(not all(map(find_spec, sys.argv[1:])))";
  return spawnSync("/usr/bin/python3", ["-c", script, ...names]).status === 0;
}
