import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { fileURLToPath } from "node:url";
import { complain, say } from "@receipts/command-line/terminal.ts";
import {
  mayStartProcesses,
  projectRequirements,
} from "@receipts/formats/engine/child-processes.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { type Environment, Unavailable } from "receipts/runs/requirements.ts";
import { withoutBubblewrap } from "../programs/trusted-runs.ts";
import { listInstallations } from "../servers/postgres.ts";
import { openRequirements } from "../servers/requirements.ts";
import { digestOfFiles, type ProgramBuild } from "./program-build.ts";

// The program of a run's archive: it executes the run over the inputs that lie beside it, in an empty
// folder, and compares what came out with what was published. It is bundled into one file, without
// anything of this repository. Exit status: 0 the same bytes; 1 something differs; 2 it could not run.

const home = path.dirname(fileURLToPath(import.meta.url));
const run: Run = JSON.parse(readFileSync(path.join(home, "run.json"), "utf8"));
const [name, ...args] = run.command;

process.exitCode = await rerun().catch((problem: unknown) => {
  if (!(problem instanceof Unavailable)) throw problem;
  complain(problem.message);
  return 2;
});

async function rerun(): Promise<number> {
  const program = findProgram();
  if (program === undefined) {
    complain(`${name} is not installed. See README.md in this archive for the install command.`);
    return 2;
  }
  say(`${run.id}: ${run.command.join(" ")}`);
  const sandboxVariables = mayStartProcesses(run) ? chooseSandbox() : {};
  reportOtherBuild(program);
  const scratch = realpathSync(mkdtempSync(path.join(tmpdir(), "rerun-")));
  const directory = path.join(scratch, run.directory);
  cpSync(path.join(home, "inputs"), scratch, { recursive: true });
  mkdirSync(directory, { recursive: true });
  const requirements = openRequirements(listInstallations, {
    modules: path.join(home, "packages"),
  });
  try {
    const { status, stdout, stderr } = await requirements.provide(
      projectRequirements(run),
      async (environment) =>
        spawnSync(process.execPath, [program, ...args], {
          cwd: directory,
          env: {
            ...environment,
            ...system(environment),
            ...sandboxVariables,
            TZ: "UTC",
            LANG: "C.UTF-8",
            LC_ALL: "C.UTF-8",
          },
          maxBuffer: 2 ** 30,
        }),
    );
    const made = new Map([
      ...run.products.map((each) => [each.name, bytesAt(path.join(directory, each.name))] as const),
      ["stdout.txt", stdout] as const,
      ["stderr.txt", stderr] as const,
    ]);
    const differing = [...made].filter(([file, bytes]) => !isSame(file, bytes));
    if (status !== run.exitCode) say(`differs     exit code ${status}, published ${run.exitCode}`);
    if (differing.length === 0 && status === run.exitCode) {
      rmSync(scratch, { recursive: true, force: true });
      say("same bytes");
      return 0;
    }
    say(
      `The new outputs are in ${directory}; the published outputs are in ${path.join(home, "expected")}.`,
    );
    return 1;
  } finally {
    requirements.close();
  }
}

/**
 * Prints the sandbox of the program's processes, and returns the variables that select it. Throws `Unavailable` if
 * the run needs bubblewrap and cannot have it.
 */
function chooseSandbox(): Environment {
  const args = ["--dev-bind", "/", "/", "--unshare-net", process.execPath, "--version"];
  const { status, stderr, error } = spawnSync("bwrap", args, { encoding: "utf8" });
  if (status === 0) {
    say("Sandbox: bubblewrap.");
    return {};
  }
  const problem = error === undefined ? stderr.trim().split("\n")[0] : "bwrap is not installed";
  const fallback = withoutBubblewrap(run);
  if (fallback === undefined) {
    throw new Unavailable(
      `This run needs a working bubblewrap (${problem}). On Linux, install it and allow unprivileged user namespaces.`,
    );
  }
  say(`Sandbox: none (${problem}). This sample application uses only its temporary database.`);
  return fallback;
}

/** Prints a notice if the installed program is not the build that produced the published outputs. */
function reportOtherBuild(program: string): void {
  const built: ProgramBuild = JSON.parse(readFileSync(path.join(home, "program.json"), "utf8"));
  const here = digestOfFiles(built.files, (file) => bytesAt(path.join(program, "..", file)));
  if (here === built.sha256) return;
  say(`The program differs: ${program} is not the ${name} build that produced this archive.`);
  say(`  published  ${built.sha256}`);
  say(`  here       ${here}`);
  say("Its outputs may differ too. Download the archive and the program from the same deploy.");
}

/** Says of a file whether it is what was published, and where it first is not. */
function isSame(file: string, made: Buffer | undefined): boolean {
  const published = bytesAt(path.join(home, "expected", file)) ?? Buffer.of();
  if (made?.equals(published)) {
    if (published.length > 0) say(`same bytes  ${file}`);
    return true;
  }
  if (made === undefined) {
    say(`differs     ${file} was not written`);
    return false;
  }
  const [before, after] = [published, made].map((bytes) => bytes.toString("utf8").split("\n"));
  const line = before?.findIndex((each, at) => each !== after?.[at]) ?? 0;
  const at = line === -1 ? (before?.length ?? 0) : line;
  say(`differs     ${file}, line ${at + 1}`);
  say(`  published  ${before?.[at] ?? "(end of file)"}`);
  say(`  here       ${after?.[at] ?? "(end of file)"}`);
  return false;
}

function bytesAt(file: string): Buffer | undefined {
  return existsSync(file) ? readFileSync(file) : undefined;
}

/** Returns the environment that a program needs to start another, such as a server. */
function system(provided: Environment): Environment {
  const { PATH, SystemRoot = "" } = process.env;
  const directories = [provided["PATH"], PATH, path.dirname(process.execPath)];
  return { PATH: directories.filter(Boolean).join(path.delimiter), SystemRoot };
}

/** Finds a program beside this package, where npx puts it, or on the search path. */
function findProgram(): string | undefined {
  const within = path.join(name, "bin", `${name}.mjs`);
  const folders = (process.env["PATH"] ?? "").split(path.delimiter);
  return [
    path.join(home, "..", within),
    ...folders.flatMap((folder) => [
      path.join(folder, "node_modules", within),
      ...[path.join(folder, name)].filter(existsSync).map((file) => realpathSync(file)),
    ]),
  ].find((file) => file.endsWith(".mjs") && existsSync(file));
}
