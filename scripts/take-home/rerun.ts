import { spawnSync } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import {
  getProjectRequirements,
  mayStartProcesses,
} from "@receipts/formats/engine/child-processes.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Environment, UnavailableError } from "receipts/runs/requirements.ts";
import { getUnsandboxedEnvironment } from "../programs/trusted-runs.ts";
import { listInstallations } from "../servers/postgres.ts";
import { openRequirements } from "../servers/requirements.ts";
import {
  archiveDirectory,
  findSiteProgram,
  readIfExists,
  warnIfBuildDiffers,
} from "./installed-program.ts";

// The script inside a run's downloadable archive. It executes the run's command on the archived inputs in an empty
// directory, and compares the outputs with the published ones. It is bundled into one file that needs nothing from
// this repository. Exit codes: 0 reproduced; 1 something differs; 2 could not run.

const run: Run = JSON.parse(readFileSync(path.join(archiveDirectory, "run.json"), "utf8"));
const [name, ...args] = run.command;

process.exitCode = await rerun().catch((error: unknown) => {
  if (!(error instanceof UnavailableError)) throw error;
  printError(error.message);
  return 2;
});

async function rerun(): Promise<number> {
  const program = findSiteProgram(name);
  if (program === undefined) {
    printError(`${name} is not installed. See README.md in this archive for the install command.`);
    return 2;
  }
  printLine(`${run.id}: ${run.command.join(" ")}`);
  const sandboxVariables = mayStartProcesses(run) ? chooseSandbox() : {};
  warnIfBuildDiffers(name, program);
  const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), "rerun-")));
  const directory = path.join(scratch, run.directory);
  cpSync(path.join(archiveDirectory, "inputs"), scratch, { recursive: true });
  mkdirSync(directory, { recursive: true });
  const requirements = openRequirements(listInstallations, {
    modules: path.join(archiveDirectory, "packages"),
  });
  try {
    const { status, stdout, stderr } = await requirements.provide(
      getProjectRequirements(run),
      async (environment) =>
        spawnSync(process.execPath, [program, ...args], {
          cwd: directory,
          env: {
            ...environment,
            ...getSystemEnvironment(environment),
            ...sandboxVariables,
            TZ: "UTC",
            LANG: "C.UTF-8",
            LC_ALL: "C.UTF-8",
          },
          maxBuffer: 2 ** 30,
        }),
    );
    // `products` is the manifest's key for the output files of a run.
    const outputs = new Map([
      ...run.products.map(
        (each) => [each.name, readIfExists(path.join(directory, each.name))] as const,
      ),
      ["stdout.txt", stdout] as const,
      ["stderr.txt", stderr] as const,
    ]);
    const differingOutputs = [...outputs].filter(([file, bytes]) => !compareOutput(file, bytes));
    if (status !== run.exitCode)
      printLine(`differs     exit code ${status}, published ${run.exitCode}`);
    if (differingOutputs.length === 0 && status === run.exitCode) {
      rmSync(scratch, { recursive: true, force: true });
      printLine("reproduced");
      return 0;
    }
    printLine(
      `The new outputs are in ${directory}; the published outputs are in ${path.join(archiveDirectory, "expected")}.`,
    );
    return 1;
  } finally {
    requirements.close();
  }
}

/**
 * Prints which sandbox the program's child processes will use, and returns the environment variables that select it.
 * Throws `UnavailableError` if the run needs bubblewrap and bubblewrap does not work.
 */
function chooseSandbox(): Environment {
  const args = ["--dev-bind", "/", "/", "--unshare-net", process.execPath, "--version"];
  const { status, stderr, error } = spawnSync("bwrap", args, { encoding: "utf8" });
  if (status === 0) {
    printLine("Sandbox: bubblewrap.");
    return {};
  }
  const problem = error === undefined ? stderr.trim().split("\n")[0] : "bwrap is not installed";
  const unsandboxedEnvironment = getUnsandboxedEnvironment(run);
  if (unsandboxedEnvironment === undefined) {
    throw new UnavailableError(
      `This run needs a working bubblewrap (${problem}). On Linux, install it and allow unprivileged user namespaces.`,
    );
  }
  printLine(
    `Sandbox: none (${problem}). This sample application uses only its temporary database.`,
  );
  return unsandboxedEnvironment;
}

/** Returns whether an output matches the published one, and prints the result with the first differing line. */
function compareOutput(file: string, actual: Buffer | undefined): boolean {
  const published = readIfExists(path.join(archiveDirectory, "expected", file)) ?? Buffer.of();
  if (actual?.equals(published)) {
    if (published.length > 0) printLine(`reproduced  ${file}`);
    return true;
  }
  if (actual === undefined) {
    printLine(`differs     ${file} was not written`);
    return false;
  }
  const [publishedLines, actualLines] = [published, actual].map((bytes) =>
    bytes.toString("utf8").split("\n"),
  );
  const line = publishedLines?.findIndex((each, index) => each !== actualLines?.[index]) ?? 0;
  const index = line === -1 ? (publishedLines?.length ?? 0) : line;
  printLine(`differs     ${file}, line ${index + 1}`);
  printLine(`  published  ${publishedLines?.[index] ?? "(end of file)"}`);
  printLine(`  here       ${actualLines?.[index] ?? "(end of file)"}`);
  return false;
}

/** Returns the environment that a program needs to start another, such as a server. */
function getSystemEnvironment(runEnvironment: Environment): Environment {
  const { PATH, SystemRoot = "" } = process.env;
  const directories = [runEnvironment["PATH"], PATH, path.dirname(process.execPath)];
  return { PATH: directories.filter(Boolean).join(path.delimiter), SystemRoot };
}
