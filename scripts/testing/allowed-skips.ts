import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { findBubblewrapProblem, findProgram } from "receipts/runs/programs/index.ts";

/** The properties of a machine that decide whether a test may be skipped on it. */
export type Machine = {
  readonly isRoot: boolean;
  /** Whether the process may create namespaces and mount file systems. Root in a container often may not. */
  readonly hasSysAdmin: boolean;
  readonly hasProgram: (name: string) => boolean;
  /** `problem` is the reason why bubblewrap cannot start, or cannot be nested. It is undefined if bubblewrap works. */
  readonly bubblewrap: { readonly isInstalled: boolean; readonly problem: string | undefined };
};

export type AllowedSkip = {
  /** The test file, relative to the repository root. */
  readonly file: string;
  /** Matched against the titles of the enclosing blocks and the test, joined by spaces. */
  readonly title: RegExp;
  readonly reason: string;
  /** If set, the skip is allowed only on machines for which this returns true. */
  readonly when?: (machine: Machine) => boolean;
};

/** The tests that are skipped where bubblewrap does not work. */
export const bubblewrapTests: readonly Pick<AllowedSkip, "file" | "title">[] = [
  { file: "engine/runs/execution/launch.e2e.test.ts", title: /^where the system has bubblewrap / },
  {
    file: "engine/runs/execution/sandbox/sandbox.e2e.test.ts",
    title: /^where the system has bubblewrap /,
  },
  {
    file: "engine/runs/discovery/observed-runs.e2e.test.ts",
    title: /^(?!without a tracer )/,
  },
  {
    file: "race/front-ends/applications/sandbox.e2e.test.ts",
    title: /the bubblewrap sandbox/,
  },
];

/** The only tests that may be skipped in CI. */
export const allowedSkips: readonly AllowedSkip[] = [
  ...[
    "tests/deploy/workflows.test.ts",
    "tests/deploy/action.test.ts",
    "tests/packages/init-site.test.ts",
  ].map((file) => ({
    file,
    title: /actionlint/,
    reason: "Debian does not package actionlint, and conda-forge needs micromamba.",
    when: ({ hasProgram }: Machine) => !hasProgram("actionlint") && !hasProgram("micromamba"),
  })),
  ...["mypy", "ruff"].map((linter) => ({
    file: "tests/repository/python-driver.e2e.test.ts",
    title: new RegExp(`^${linter} `),
    reason: "The pinned version comes from conda-forge, which needs micromamba.",
    when: ({ hasProgram }: Machine) => !hasProgram(linter) && !hasProgram("micromamba"),
  })),
  {
    file: "race/front-ends/files/race-transactions.e2e.test.ts",
    title: /^another installed PostgreSQL version gives byte-identical results$/,
    reason: "It needs two PostgreSQL versions.",
  },
  {
    file: "race/front-ends/files/isolation-specs.e2e.test.ts",
    title: /PostgreSQL's isolation spec/,
    reason: "They need PostgreSQL's sources (ISOLATION_SPECS), and some specs are not about races.",
  },
  {
    file: "engine/audit/rerun-published.test.ts",
    title: /^the rest of the auditor's project stays hidden$/,
    reason: "It needs bubblewrap, and the quick tests install nothing.",
    when: ({ bubblewrap }) => !bubblewrap.isInstalled || bubblewrap.problem !== undefined,
  },
  ...bubblewrapTests.map((tests) => ({
    ...tests,
    reason: "Ubuntu and most containers do not let unprivileged processes create a sandbox.",
    when: ({ bubblewrap }: Machine) => bubblewrap.isInstalled && bubblewrap.problem !== undefined,
  })),
  {
    file: "ledger/commands/directory-lock.e2e.test.ts",
    title: /^a second container on the same volume /,
    reason: "Creating a PID namespace needs CAP_SYS_ADMIN.",
    when: ({ hasSysAdmin }) => !hasSysAdmin,
  },
  {
    file: "tests/faults/faults.e2e.test.ts",
    title: /^disk: /,
    reason: "Root in a container may not mount the small disk. Other users need sudo to mount it.",
    when: ({ isRoot, hasSysAdmin, hasProgram }) => (isRoot ? !hasSysAdmin : !hasProgram("sudo")),
  },
];

/** Returns the properties of the machine that this process runs on. */
export function detectMachine(): Machine {
  const statusFile = "/proc/self/status";
  const status = existsSync(statusFile) ? readFileSync(statusFile, "utf8") : "";
  const [, capabilities = "0"] = /^CapEff:\s*([0-9a-f]+)$/m.exec(status) ?? [];
  // The bit number is from capabilities(7).
  const sysAdmin = 1n << 21n;
  return {
    isRoot: process.getuid?.() === 0,
    hasSysAdmin: (BigInt(`0x${capabilities}`) & sysAdmin) !== 0n,
    hasProgram: (name) => spawnSync(name, ["--version"]).status === 0,
    bubblewrap: {
      isInstalled: findProgram("bwrap") !== undefined,
      problem: findBubblewrapProblem("executable") ?? findBubblewrapProblem("child processes"),
    },
  };
}
