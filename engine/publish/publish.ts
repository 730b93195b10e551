import { readFile } from "node:fs/promises";
import path from "node:path";
import { type BuildersReport, encodeBuilders } from "@receipts/formats/engine/builders.ts";
import { encodeDeployDiff } from "@receipts/formats/engine/deploy-diff.ts";
import { type ExecutionReport, encodeExecution } from "@receipts/formats/engine/execution.ts";
import { encodeHistory } from "@receipts/formats/engine/history.ts";
import {
  discardsStderr,
  encodeManifest,
  isWithheld,
  type Run,
} from "@receipts/formats/engine/manifest.ts";
import { readAuditProgram } from "../audit/program-file.ts";
import { sha256 } from "../bytes.ts";
import { finishPublishing, publishRecord, replacePublished } from "../ownership/publish-target.ts";
import { checkSiteLink, writeSiteLink } from "../ownership/site-link.ts";
import { listWithheldNames } from "../paths/outputs.ts";
import { createFileReader } from "../presentation/project-reader.ts";
import { listPublishedArchives } from "../presentation/tool-archives.ts";
import { toPublicManifest } from "../privacy/withheld-inputs.ts";
import { root } from "../project.ts";
import { type Execution, getOutputFiles, type RunOutputs } from "../runs/execution/execution.ts";
import { getContentBytes } from "../runs/inputs/content.ts";
import { UnusableFileError } from "../unusable-file.ts";
import { describeSettings, type SiteLocation } from "./build-settings.ts";
import {
  type BuildExecution,
  createExecutionReport,
  getProgramVersions,
} from "./execution-report.ts";
import { appendToHistory, type DeployComparison } from "./previous-deploy.ts";
import type { Published } from "./published.ts";
import type { PublishedResults } from "./published-results.ts";
import { formatRoCrate, type License } from "./ro-crate.ts";
import { renderEngineSchemas } from "./schemas.ts";
import { listSiteFiles } from "./site-files.ts";
import { listUnservedFiles } from "./unserved-files.ts";
import { checkWithheldCopies } from "./withheld-copies.ts";
import { checkWithheldLinks } from "./withheld-links.ts";

/** The metadata of a build. */
export type BuildInfo = {
  readonly startedOn: Date;
  readonly since: DeployComparison;
  readonly builders: BuildersReport;
  /** Files retained from earlier deploys, each with the end time of the last build that produced it. */
  readonly retained?: ReadonlyMap<string, string>;
  readonly own?: ProjectFiles;
  /** The directory of the site that gets the copy. By default it is the top. */
  readonly copyPath?: string;
  readonly location?: SiteLocation | undefined;
};

/** The files that a project publishes beside its runs. */
export type ProjectFiles = {
  /** The title of the published copy. */
  readonly name: string;
  /** Without it, the crate grants none. */
  readonly license?: License;
  /** Reproducible files, which are listed in `SHA256SUMS`. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** The files that describe one build, if it has them. A comparison with a rebuild leaves them out. */
  readonly records?: readonly string[];
  /** The npm packages whose versions `execution.json` records. */
  readonly packages: readonly string[];
};

const noProjectFiles: ProjectFiles = { name: "Receipts", files: new Map(), packages: [] };

/**
 * Writes a published copy into `out`. `SHA256SUMS` lists the reproducible files: outputs, inputs, schemas, the
 * manifest, the audit program and the project's own files. `execution.json` lists all others, such as pages.
 */
export async function publish(
  out: string,
  rerun: PublishedResults,
  {
    startedOn,
    since,
    builders,
    retained = new Map(),
    own = noProjectFiles,
    copyPath = "",
    location,
  }: BuildInfo,
  warn: (line: string) => void = () => undefined,
): Promise<Published> {
  const executed = { ...rerun, after: toPublicManifest(rerun.after, rerun.withheld) };
  const top = path.resolve(root, out);
  const directory = path.join(top, copyPath);
  const reproducible = new Map([...(await collectReproducibleFiles(executed)), ...own.files]);
  const names = [...reproducible.keys()].sort();
  const sums = names.map((name) => `${sha256(getFile(reproducible, name))}  ${name}\n`);
  const { packages } = own;
  const manifest = getFile(reproducible, "deploy-manifest.json");
  const execution = createExecutionReport(executed, sha256(manifest), { startedOn, packages });
  const settings = describeSettings(directory, location);
  const files = new Map([
    ...reproducible,
    ["SHA256SUMS", Buffer.from(sums.join(""))] as const,
    ...createVolatileFiles(executed, execution, { since, own }),
    [
      "builders.json",
      Buffer.from(encodeBuilders({ ...builders, manifest: execution.manifest })),
    ] as const,
  ]);
  for (const warning of checkWithheldCopies(top, directory, rerun, reproducible)) warn(warning);
  checkWithheldLinks(top, rerun.withheld, [...files.keys()]);
  if (copyPath !== "") checkSiteLink(top);
  replacePublished(directory, files);
  if (copyPath !== "") writeSiteLink(top, copyPath);

  const listed = [];
  let size = 0;
  for (const { name, file } of listSiteFiles(top, copyPath)) {
    if (name === publishRecord) continue;
    const bytes = await readFile(file);
    size += bytes.length;
    if (reproducible.has(name)) continue;
    const keptFrom = retained.get(name);
    listed.push({
      name,
      digest: { sha256: sha256(bytes) },
      bytes: bytes.length,
      ...(keptFrom === undefined ? {} : { keptFrom }),
    });
  }
  const checksummedBytes = [...reproducible.values()].reduce((sum, { length }) => sum + length, 0);
  const unserved = listUnservedFiles(top, copyPath, warn).filter((name) => name !== publishRecord);
  const text = Buffer.from(
    encodeExecution({
      ...execution,
      settings,
      checksummedBytes,
      checkedMarkers: true,
      ...(unserved.length > 0 && { unserved }),
      ...(own.records && { records: [...own.records] }),
      ...splitFiles(listed, copyPath),
    }),
  );
  finishPublishing(directory, text);
  return { files: reproducible.size + listed.length + 1, bytes: size + text.length };
}

/** Returns the diff, the history and the RO-Crate, which differ from build to build. */
function createVolatileFiles(
  { after, unavailable }: PublishedResults,
  execution: BuildExecution,
  {
    since: { previous, diff },
    own,
  }: { readonly since: DeployComparison; readonly own: ProjectFiles },
): ReadonlyMap<string, Buffer> {
  const history = appendToHistory(
    previous,
    { diff, after, unavailable },
    {
      commit: execution.commit?.sha ?? null,
      deployedOn: execution.finishedOn,
      log: execution.runner.log,
    },
  );
  // The copy has only the digest of an input that has changed since a historical run read it.
  const withPublishedInputs = (run: Run): Run => ({
    ...run,
    materials: run.materials.map((input) =>
      !run.recorded || isWithheld(input) || unavailable.get(run.id)?.materials.has(input.name)
        ? input
        : { ...input, publish: "digest" },
    ),
  });
  const crate = formatRoCrate({ ...after, runs: after.runs.map(withPublishedInputs) }, execution, {
    name: own.name,
    license: own.license,
    versions: getProgramVersions(after.runs),
    own: [...own.files.keys()],
  });
  return new Map([
    ["diff.json", Buffer.from(encodeDeployDiff(diff))],
    ["history.json", Buffer.from(encodeHistory(history))],
    ["ro-crate-metadata.json", Buffer.from(crate)],
  ]);
}

async function collectReproducibleFiles({
  executions,
  unavailable,
  after,
}: PublishedResults): Promise<ReadonlyMap<string, Buffer>> {
  const files = new Map<string, Buffer>();
  files.set("deploy-manifest.json", Buffer.from(encodeManifest(after)));
  files.set("audit.mjs", await readAuditProgram());
  // A page loads it by this name: not every host knows that .mjs is JavaScript.
  files.set("audit.js", getFile(files, "audit.mjs"));
  for (const [name, text] of renderEngineSchemas(after)) files.set(name, Buffer.from(text));
  for (const { file, bytes } of listPublishedArchives(after.runs, root, createFileReader(root)))
    files.set(file, Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length));
  for (const run of after.runs) {
    const outputs = executions.get(run.id) ?? unavailable.get(run.id);
    if (outputs !== undefined) addRunFiles(files, run, outputs);
  }
  return files;
}

/** Adds the files that a run of the public manifest lists, and does not mark as withheld. */
function addRunFiles(
  files: Map<string, Buffer>,
  run: Run,
  outputs: RunOutputs & Pick<Execution, "materials">,
): void {
  const streams = discardsStderr(run) ? ["stdout.txt"] : ["stdout.txt", "stderr.txt"];
  const names = new Set([...run.products.map(({ name }) => name), ...streams]);
  for (const name of listWithheldNames(run)) names.delete(name);
  for (const [name, bytes] of getOutputFiles(outputs)) {
    if (names.has(name)) files.set(`artifacts/${run.id}/${name}`, bytes);
  }
  for (const name of listPublicNames(run.materials)) {
    const content = outputs.materials.get(name);
    if (content !== undefined) addSource(files, name, getContentBytes(content));
  }
}

function listPublicNames(files: Run["materials"]): readonly string[] {
  return files.filter((file) => !isWithheld(file)).map(({ name }) => name);
}

function addSource(files: Map<string, Buffer>, name: string, bytes: Buffer): void {
  if (files.get(`sources/${name}`)?.equals(bytes) === false) {
    throw new UnusableFileError(
      `${name} is an output of one run, and another run reads a different copy of it from the project. Remove the run that reads the copy, and add it again.`,
    );
  }
  files.set(`sources/${name}`, bytes);
}

function getFile(files: ReadonlyMap<string, Buffer>, name: string): Buffer {
  const bytes = files.get(name);
  if (bytes === undefined) throw new Error(`${name} was not made`);
  return bytes;
}

/** Separates the files of the copy from those of the site around it, whose names start with a slash. */
function splitFiles(
  all: ExecutionReport["files"],
  copyPath: string,
): Pick<ExecutionReport, "files" | "site"> {
  if (copyPath === "") return { files: all };
  const outside = all.filter(({ name }) => name.startsWith("/"));
  return {
    files: all.filter(({ name }) => !name.startsWith("/")),
    site: { path: copyPath, files: outside.map((file) => ({ ...file, name: file.name.slice(1) })) },
  };
}
