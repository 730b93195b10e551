import { spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  realpathSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { printError, printLine } from "@receipts/command-line/terminal.ts";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { isSiteProgram } from "@receipts/formats/site/run-tools.ts";
import {
  archiveDirectory,
  findProgram,
  findSiteProgram,
  warnIfBuildDiffers,
} from "./installed-program.ts";

// The script inside an observed run's archive. It lays the archive out as a project with one run and starts
// `receipts rerun` there, so that the run gets the same settings and comparison as in the build.
// Exit codes: 0 reproduced; 1 something differs; 2 could not run.

const inArchive = (name: string) => path.join(archiveDirectory, name);
const run: Run = JSON.parse(readFileSync(inArchive("run.json"), "utf8"));
const [name] = run.command;

process.exitCode = rerun();

function rerun(): number {
  const receipts = findProgram("receipts");
  if (receipts === undefined) return reportMissing("receipts");
  const program = isSiteProgram(name) ? findSiteProgram(name) : undefined;
  if (isSiteProgram(name) && program === undefined) return reportMissing(name);
  printLine(`${run.id}: ${run.command.join(" ")}`);
  if (program !== undefined) warnIfBuildDiffers(name, program);
  const project = createProject(program);
  const { status } = spawnSync(process.execPath, [receipts, "rerun", "--all"], {
    cwd: project,
    stdio: "inherit",
  });
  const verdict = readVerdict(project);
  if (verdict === "bad" || verdict === "fail") {
    const outputs = path.join(project, "artifacts", run.id);
    printLine(
      `The new outputs are in ${outputs}; the published outputs are in ${inArchive("expected")}.`,
    );
    return 1;
  }
  rmSync(project, { recursive: true, force: true });
  if (verdict !== "good" || status !== 0) {
    printError(`${run.id} was not rerun. The messages above say what this machine lacks.`);
    return 2;
  }
  const hasPicture = run.products.some(({ mediaType }) => mediaType === "image/png");
  const isExact = run.tolerance === undefined && (run.normalize ?? []).length === 0 && !hasPicture;
  printLine(isExact ? "reproduced" : "reproduced, not compared byte for byte");
  return 0;
}

function reportMissing(program: string): number {
  printError(`${program} is not installed. See README.md in this archive for the install command.`);
  return 2;
}

/** Creates the project in a temporary directory. `program` is the entry point of one of the site's programs. */
function createProject(program: string | undefined): string {
  const project = realpathSync(mkdtempSync(path.join(tmpdir(), "rerun-")));
  if (existsSync(inArchive("inputs"))) cpSync(inArchive("inputs"), project, { recursive: true });
  cpSync(inArchive("expected"), path.join(project, "accepted", run.id), { recursive: true });
  cpSync(inArchive("deploy-manifest.json"), path.join(project, "deploy-manifest.json"));
  if (program !== undefined) {
    const reads = [path.resolve(program, "../..")];
    const entry = [name, { program: { kind: "node", module: program, reads }, identity: name }];
    const config = `export const provided = { programs: async () => new Map([${JSON.stringify(entry)}]) };\n`;
    writeFileSync(path.join(project, "receipts.config.mjs"), config);
  }
  return project;
}

/** Returns the run's verdict in the rerun report, or undefined if `receipts` stopped before it wrote one. */
function readVerdict(project: string): string | undefined {
  try {
    const report = readFileSync(path.join(project, "artifacts", "rerun.json"), "utf8");
    return JSON.parse(report).runs[0].verdict;
  } catch {
    return undefined;
  }
}
