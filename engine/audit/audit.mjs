// @ts-check
// biome-ignore-all lint/style/noExcessiveLinesPerFile: a reader takes it along as one file.
/**
 * Audits a published copy of the site: is every file there what its manifest and its checksum list say?
 * One file without dependencies, for Node 20 or newer (`node audit.mjs FOLDER|ADDRESS`) and for a
 * browser (`import { addressPlace, audit } from "./audit.mjs"`).
 */

const usage = `node audit.mjs [FOLDER|ADDRESS] [--manifest SHA256] [--execution SHA256] [--json]

Reads deploy-manifest.json, SHA256SUMS and every file that they name, in a folder or below an
address, and tells what is changed, missing, there without reason, or could not be checked; and what
this program does not check. Without an argument: the folder that this program lies in.

  --manifest SHA256   the digest that deploy-manifest.json must have, such as a checkout's. It holds
                      what runs read and wrote, and no page
  --execution SHA256  the digest that execution.json must have, such as one that you noted when it was
                      published or that is signed. It holds every file
  --json              the findings as JSON

Exit status: 0 all is as published; 1 something is not; 2 it could not be audited, or not wholly.`;

export const manifestName = "deploy-manifest.json";
const sumsName = "SHA256SUMS";
const executionName = "execution.json";
/**
 * Documents about deploys, each with its schema and where it names the manifest that was deployed.
 * @type {readonly [string, string, (document: Record<string, unknown>) => unknown][]}
 */
const deployDocuments = [
  ["builders.json", "receipts.builders/1", (document) => document["manifest"]],
  ["diff.json", "receipts.diff/1", (document) => document["after"]],
  [
    "history.json",
    "receipts.history/1",
    (document) => listOf(document["deploys"]).at(-1)?.["manifest"],
  ],
];
const manifestSchema = "receipts.manifest/1";
const executionSchema = "receipts.execution/1";
/** Folders of which every file must be listed. */
const ownFolders = /^(artifacts|sources|schemas)\//;
/** Signatures are made after the build, so no list includes them. */
const attestations = /^attestations\/[\w-]+\.sigstore\.json$/;
/** Files that many hosts use as configuration and do not serve. */
const hostFiles = ["_headers", "404.html"];
const readsAtOnce = 8;
const secondsMax = 60;

/**
 * @typedef {"changed" | "line endings" | "missing" | "extra" | "could not check"} AuditKind
 * @typedef {AuditKind | "other result" | "wrong certificate" | "wrong signature"} Kind the last three by
 *   `npm run audit` alone
 * @typedef {{ kind: Kind, name: string, sentence: string }} Problem
 * @typedef {"origin" | "signature" | "rerun" | "certificates" | "clocks" | "unlisted" | "pages" | "pages not held" | "kept by the host" | "not run" | "skipped"} Gap
 * @typedef {{ gap: Gap, sentence: string }} NotChecked
 */

/**
 * A verified signature, by `npm run audit` alone: what statement, by whom, over how many files.
 * @typedef {{ predicateType: string, signer: string, commit: string | null, files: number }} Signature
 */

/**
 * What the reader trusts: the digest of the manifest, which holds what runs read and wrote; or that of
 * `execution.json`, or a signature over it, which hold every file; or neither.
 * @typedef {"nothing" | "manifest" | "every file"} Trusted
 */

/**
 * What an audit found. `manifest` and `execution` are the digests of those two documents as they were
 * read; `heldByManifest` counts the files whose digests stand in the manifest.
 * @typedef {{
 *   status: 0 | 1 | 2, place: string, runs: number, files: number, bytes: number,
 *   manifest: string | null, execution: string | null, heldByManifest: number, trusted: Trusted,
 *   problems: Problem[], notChecked: NotChecked[], signatures: Signature[],
 * }} AuditReport
 */

/**
 * Where a copy lies. `read` gives `undefined` for a file that is not there and throws when it cannot
 * tell; `list`, where there can be a listing, gives every file by its path with forward slashes.
 * @typedef {{
 *   address: string,
 *   read: (name: string) => Promise<Uint8Array<ArrayBuffer> | undefined>,
 *   list?: () => Promise<readonly string[]>,
 * }} Place
 */

/**
 * What one document claims about a file. `from` is the document, `where` the place in it, for messages.
 * @typedef {{ from: string, where: string, sha256?: string, bytes?: number, schema?: string }} Claim
 * @typedef {Map<string, Claim[]>} Claims
 */

/**
 * Audits a place. Never throws on what it finds there.
 * @param {Place} place
 * @param {{
 *   manifest?: string,
 *   execution?: string,
 *   skip?: (name: string) => boolean,
 *   onFile?: (name: string, of: number) => void,
 * }} [options] `manifest`, `execution`: the digests that the manifest and `execution.json` must have;
 *   `skip`: files to leave out, which the report then says; `onFile`: called as each file is done, with
 *   how many there are
 * @returns {Promise<AuditReport>}
 */
export async function audit(place, options = {}) {
  /** @type {AuditReport} */
  const report = {
    status: 2,
    place: place.address,
    runs: 0,
    files: 0,
    bytes: 0,
    manifest: null,
    execution: null,
    heldByManifest: 0,
    trusted: trustedBy(options),
    problems: [],
    notChecked: [],
    signatures: [],
  };
  const manifest = await readOr(place, manifestName, report);
  if (manifest === undefined) {
    if (report.problems.length === 0) {
      add(report, "missing", manifestName, `${manifestName} is missing: the audit needs it.`);
    }
    return report;
  }
  report.manifest = await sha256Of(manifest);
  /** @type {Claims} */
  const claims = new Map();
  const runs = runsOf(manifest, report);
  report.runs = runs.length;
  claimByManifest(runs, claims);
  report.heldByManifest = [...claims.values()].filter((said) =>
    said.some(({ sha256 }) => sha256 !== undefined),
  ).length;
  await claimBySums(place, claims, report);
  const execution = await claimByExecution(place, runs, claims, report);
  await claimByDeploys(place, claims, report);
  for (const [name, sha256] of [
    [manifestName, options.manifest],
    [executionName, options.execution],
  ]) {
    const given = "the digest you gave";
    if (name !== undefined && sha256 !== undefined)
      claim(claims, name, { from: given, where: given, sha256 });
  }
  const names = [...claims.keys()].filter((name) => options.skip?.(name) !== true).sort();
  await inParallel(names, async (name) => {
    await judgeFile(place, name, claims.get(name) ?? [], report);
    options.onFile?.(name, names.length);
  });
  await findExtra(place, claims, report, execution);
  report.notChecked.push(...gaps(place, report, execution));
  const skipped = claims.size - names.length;
  if (skipped > 0) {
    const sentence = `${skipped} files that you left out.`;
    report.notChecked.push({ gap: "skipped", sentence });
  }
  report.problems.sort((left, right) =>
    left.name < right.name ? -1 : Number(left.name > right.name),
  );
  report.status = statusOf(report.problems);
  return report;
}

/**
 * @param {{ manifest?: string, execution?: string }} given
 * @returns {Trusted}
 */
function trustedBy({ manifest, execution }) {
  if (execution !== undefined) return "every file";
  return manifest === undefined ? "nothing" : "manifest";
}

/**
 * Returns 1 when something is wrong, else 2 when something could not be checked, else 0.
 * @param {readonly Problem[]} problems
 * @returns {0 | 1 | 2}
 */
export function statusOf(problems) {
  if (problems.some(({ kind }) => kind !== "could not check")) return 1;
  return problems.length > 0 ? 2 : 0;
}

/**
 * Returns the report as text: what was read, each problem, and what was not checked.
 * @param {AuditReport} report
 */
export function auditText(report) {
  const { place, runs, files, bytes, problems, notChecked, signatures, status } = report;
  const lines = [
    `${place}: ${runs} ${runs === 1 ? "run" : "runs"}, ${files} files, ${Math.round(bytes / 1024)} kB read`,
  ];
  lines.push(...heldLines(report));
  for (const { predicateType, signer, commit, files: signed } of signatures) {
    lines.push(
      `signed: ${predicateType} over ${signed} files, by ${signer}, commit ${commit ?? "unknown"}`,
    );
  }
  if (problems.length > 0) lines.push("");
  for (const { kind, sentence } of problems) lines.push(`${kind}: ${sentence}`);
  const wrong = problems.filter(({ kind }) => kind !== "could not check");
  if (wrong.length > 0 && wrong.every(({ kind }) => kind === "line endings")) {
    lines.push(
      "Every changed file differs in its line endings alone: this copy went through a program that writes text the Windows way (git with core.autocrlf, an editor, an FTP client in text mode). No content was changed. Copy it again as binary to have the published bytes.",
    );
  }
  if (notChecked.length > 0) lines.push("", "Not checked:");
  for (const { sentence } of notChecked) lines.push(`- ${sentence}`);
  const ends = [cleanWords[report.trusted], `${wrong.length} found`, "not audited wholly"];
  return `${lines.join("\n")}\n\n${ends[status]}\n`;
}

/**
 * The last line of a clean report, which depends on what the reader trusts.
 * @type {Readonly<Record<Trusted, string>>}
 */
const cleanWords = {
  nothing: "clean: every file is as this copy itself lists it",
  manifest: `clean: what runs read and wrote, by the manifest that you trust; all else, pages too, only by this copy's own ${executionName}`,
  "every file": "clean",
};

/**
 * Returns lines that say which document covers which files. The manifest covers no page.
 * @param {AuditReport} report
 * @returns {string[]}
 */
function heldLines({ manifest, execution, heldByManifest, trusted }) {
  if (manifest === null) return [];
  const lines = [
    `${manifestName} sha256 ${manifest}: holds ${heldByManifest} files that runs read and wrote, and no page`,
  ];
  if (execution !== null) {
    lines.push(`${executionName} sha256 ${execution}: holds pages and all other files`);
  }
  if (trusted === "manifest") {
    lines.push(
      `PAGES ARE NOT HELD by the digest that you gave: whoever changes one can write ${executionName} anew. Give the digest of an ${executionName} that you trust too, with --execution.`,
    );
  }
  return lines;
}

/**
 * @param {Uint8Array<ArrayBuffer>} bytes
 * @returns {Promise<string>} lowercase hex
 */
export async function sha256Of(bytes) {
  // Node's WebCrypto copies the bytes to another thread, which costs more than the digest of a small file.
  const ofNode = globalThis.process?.getBuiltinModule?.("node:crypto");
  if (ofNode !== undefined) return ofNode.createHash("sha256").update(bytes).digest("hex");
  if (globalThis.crypto?.subtle === undefined) {
    throw new Error("no WebCrypto here: a page needs https or localhost, Node needs version 20");
  }
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return [...digest].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}

/**
 * Opens a copy in a folder. Node only.
 * @param {string} folder
 * @returns {Promise<Place>}
 */
export async function folderPlace(folder) {
  const { readdir, readFile } = await import("node:fs/promises");
  /** @type {(below: string) => Promise<string[]>} */
  const list = async (below) => {
    const entries = await readdir(`${folder}/${below}`, { withFileTypes: true });
    const names = await Promise.all(
      entries.map((entry) => {
        const name = `${below}${entry.name}`;
        return entry.isDirectory() ? list(`${name}/`) : [name];
      }),
    );
    return names.flat().sort();
  };
  return {
    address: folder,
    list: () => list(""),
    async read(name) {
      try {
        return new Uint8Array(await readFile(`${folder}/${name}`));
      } catch (error) {
        if (["ENOENT", "ENOTDIR", "EISDIR"].includes(Object(error).code)) return undefined;
        throw error;
      }
    },
  };
}

/**
 * Opens a copy at a web address, bypassing the browser's cache.
 * @param {string} address `https://…/` with or without the last slash
 * @param {AbortSignal} [stopped] ends the reading: what is not read by then could not be checked
 * @param {string} [query] appended to the address of each file
 * @returns {Place}
 */
export function addressPlace(address, stopped, query = "") {
  const base = address.endsWith("/") ? address : `${address}/`;
  return {
    address: base,
    async read(name) {
      const path = name.split("/").map(encodeURIComponent).join("/");
      const late = AbortSignal.timeout(secondsMax * 1000);
      const signal = stopped === undefined ? late : AbortSignal.any([stopped, late]);
      const response = await fetch(new URL(path + query, base), { cache: "no-store", signal });
      if (response.status === 404 || response.status === 410) return undefined;
      if (!response.ok) throw new Error(`the host answers ${response.status}`);
      return new Uint8Array(await response.arrayBuffer());
    },
  };
}

/**
 * @param {AuditReport} report
 * @param {Kind} kind
 * @param {string} name
 * @param {string} sentence
 */
function add(report, kind, name, sentence) {
  report.problems.push({ kind, name, sentence });
}

/**
 * @param {Claims} claims
 * @param {string} name
 * @param {Claim} said
 */
function claim(claims, name, said) {
  claims.set(name, [...(claims.get(name) ?? []), said]);
}

/**
 * Reads a file, or returns `undefined`. Reports a read error, but leaves a missing file to the caller.
 * @param {Place} place
 * @param {string} name
 * @param {AuditReport} report
 */
async function readOr(place, name, report) {
  try {
    return await place.read(name);
  } catch (error) {
    const cause = error instanceof Error ? (error.cause ?? error) : error;
    const why = cause instanceof Error ? cause.message : String(cause);
    add(report, "could not check", name, `${name} could not be read: ${why}.`);
    return undefined;
  }
}

/**
 * @typedef {{ name: string, sha256: string, bytes?: number, schema?: string, mediaType?: string }} Named
 * @typedef {{
 *   id: string, directory: string, command: string[], exitCode: number,
 *   materials: Named[], products: Named[], byproducts: Named[],
 *   requires: string[], worker?: string,
 * }} Row `worker`: what repeats the run in a browser
 */

/**
 * Returns the runs of a manifest, as far as they can be read.
 * @param {Uint8Array} bytes
 * @returns {Row[]}
 */
export function manifestRows(bytes) {
  return listOf(parsed(bytes)?.["runs"]).flatMap((run) => rowOf(run) ?? []);
}

/**
 * Returns the rows of an untrusted manifest, and reports those that are malformed.
 * @param {Uint8Array} bytes
 * @param {AuditReport} report
 * @returns {Row[]}
 */
function runsOf(bytes, report) {
  const manifest = parsed(bytes);
  if (manifest?.["schema"] !== manifestSchema) {
    const is = manifest === undefined ? "no JSON object" : `of schema ${manifest["schema"]}`;
    add(
      report,
      "could not check",
      manifestName,
      `${manifestName} is ${is}; this audit knows ${manifestSchema}, so no run was checked.`,
    );
    return [];
  }
  return listOf(manifest["runs"]).flatMap((run, index) => {
    const row = rowOf(run);
    if (row !== undefined) return [row];
    const sentence = `${manifestName} has no readable run at /runs/${index}.`;
    add(report, "could not check", manifestName, sentence);
    return [];
  });
}

/**
 * @param {Record<string, unknown>} run
 * @returns {Row | undefined}
 */
function rowOf(run) {
  const { id, exitCode, directory } = run;
  const { worker } = Object(run["browser"]);
  const [materials, products, byproducts] = ["materials", "products", "byproducts"].map((part) =>
    namedOf(run[part]),
  );
  if (typeof id !== "string" || typeof exitCode !== "number") return undefined;
  if (materials === undefined || products === undefined || byproducts === undefined) {
    return undefined;
  }
  return {
    id,
    directory: typeof directory === "string" ? directory : "",
    command: wordsOf(run["command"]),
    exitCode,
    materials,
    products,
    byproducts,
    requires: wordsOf(run["requires"]),
    ...(typeof worker === "string" ? { worker } : {}),
  };
}

/**
 * @param {unknown} list
 * @returns {string[]}
 */
function wordsOf(list) {
  return Array.isArray(list) ? list.filter((word) => typeof word === "string") : [];
}

/**
 * Reads a list of files with digests; `undefined` when one has no name or no digest.
 * @param {unknown} list
 * @returns {Named[] | undefined}
 */
function namedOf(list) {
  if (!Array.isArray(list)) return undefined;
  const named = listOf(list).flatMap(({ name, digest, bytes, schema, mediaType }) => {
    const { sha256 } = Object(digest);
    if (typeof name !== "string" || typeof sha256 !== "string") return [];
    return [
      {
        name,
        sha256,
        ...(typeof bytes === "number" ? { bytes } : {}),
        ...(typeof schema === "string" && mediaType === "application/json" ? { schema } : {}),
      },
    ];
  });
  return named.length === list.length ? named : undefined;
}

/**
 * @param {readonly Row[]} runs
 * @param {Claims} claims
 */
function claimByManifest(runs, claims) {
  /** @type {(schema: string, where: string) => void} */
  const needSchema = (schema, where) =>
    claim(claims, schemaPath(schema), { from: manifestName, where, schema });
  for (const { id, materials, products, byproducts } of runs) {
    const from = manifestName;
    for (const { name, ...said } of materials) {
      claim(claims, `sources/${name}`, { from, where: `${from}, read by ${id}`, ...said });
    }
    for (const { name, ...said } of products) {
      const where = `${from}, written by ${id}`;
      claim(claims, `artifacts/${id}/${name}`, { from, where, ...said });
      if (said.schema !== undefined) needSchema(said.schema, where);
    }
    for (const { name, ...said } of byproducts) {
      const where = `${from}, written by ${id}`;
      claim(claims, `artifacts/${id}/${name}.txt`, { from, where, ...said });
    }
  }
  for (const schema of [manifestSchema, executionSchema]) needSchema(schema, manifestName);
  const programs = ["audit.mjs", ...(hasOpinion(runs) ? ["second_opinion.py"] : [])];
  for (const program of programs) {
    claim(claims, program, { from: manifestName, where: "every copy of this site" });
  }
}

/**
 * Tells whether a copy has results that `second_opinion.py` checks. Only such copies include it.
 * @param {readonly Row[]} runs
 */
function hasOpinion(runs) {
  return runs.some(({ products }) =>
    products.some(({ schema = "" }) => /^(?:yichus|evenly)\./.test(schema)),
  );
}

/**
 * Returns the path at which a schema is published.
 * @param {string} schema
 */
function schemaPath(schema) {
  return `schemas/${schema.replace("/", "-")}.json`;
}

/**
 * @param {Place} place
 * @param {Claims} claims
 * @param {AuditReport} report
 */
async function claimBySums(place, claims, report) {
  const bytes = await readOr(place, sumsName, report);
  if (bytes === undefined) {
    if (!report.problems.some(({ name }) => name === sumsName)) {
      add(report, "missing", sumsName, `${sumsName} is missing: only the manifest was used.`);
    }
    return;
  }
  const listed = sumsOf(bytes, report);
  for (const [name, said] of listed) claim(claims, name, said);
  // Claims of the manifest came before those of this list, so the first one tells whose file it is.
  for (const [name, said] of claims) {
    const [first] = said;
    if (!listed.has(name)) {
      const sentence = `${sumsName} does not list ${name}, asked for by ${first?.where}.`;
      add(report, "missing", sumsName, sentence);
    } else if (/^(artifacts|sources)\//.test(name) && first?.from === sumsName) {
      const sentence = `${name} is listed in ${sumsName}, but no run of the manifest has it.`;
      add(report, "extra", name, sentence);
    }
  }
}

/**
 * Parses a list in `sha256sum` format.
 * @param {Uint8Array} bytes
 * @param {AuditReport} report
 * @returns {Map<string, Claim>} by name
 */
function sumsOf(bytes, report) {
  /** @type {Map<string, Claim>} */
  const listed = new Map();
  const lines = textOf(bytes).split(/\r?\n/);
  if (lines.at(-1) === "") lines.pop();
  for (const [index, line] of lines.entries()) {
    const [, sha256, name] = /^([0-9a-f]{64}) [ *](\S.*)$/.exec(line) ?? [];
    const where = `${sumsName}:${index + 1}`;
    if (sha256 === undefined || name === undefined) {
      add(report, "changed", sumsName, `${where} is no digest and name.`);
    } else if (listed.has(name)) {
      add(report, "changed", sumsName, `${where} lists ${name} a second time.`);
    } else {
      listed.set(name, { from: sumsName, where, sha256 });
    }
  }
  return listed;
}

/**
 * Collects the claims of `execution.json` about the manifest and the pages, and checks its exit
 * statuses.
 * @param {Place} place
 * @param {readonly Row[]} runs
 * @param {Claims} claims
 * @param {AuditReport} report
 * @returns {Promise<boolean>} whether it lists the pages
 */
async function claimByExecution(place, runs, claims, report) {
  const before = report.problems.length;
  const bytes = await readOr(place, executionName, report);
  if (report.problems.length > before) return false;
  if (bytes !== undefined) report.execution = await sha256Of(bytes);
  const execution = bytes === undefined ? undefined : parsed(bytes);
  if (execution?.["schema"] !== executionSchema) {
    const [kind, what] = missingOrStrange(bytes);
    const sentence = `${executionName} ${what}: neither pages nor exit statuses were checked.`;
    add(report, kind, executionName, sentence);
    return false;
  }
  const from = executionName;
  claim(claims, manifestName, { from, where: from, sha256: Object(execution["manifest"]).sha256 });
  const notRun = listOf(execution["notRun"]);
  compareExits(runs, listOf(execution["runs"]), { notRun, report });
  const files = namedOf(execution["files"]);
  if (files === undefined) {
    add(report, "changed", from, `${from} has no readable list of files: no page was checked.`);
  }
  for (const { name, ...said } of files ?? []) claim(claims, name, { from, where: from, ...said });
  return files !== undefined;
}

/**
 * Collects the manifest digest that each deploy document claims. A missing document is reported later,
 * if the build lists it.
 * @param {Place} place
 * @param {Claims} claims
 * @param {AuditReport} report
 */
async function claimByDeploys(place, claims, report) {
  for (const [name, schema, deployed] of deployDocuments) {
    const bytes = await readOr(place, name, report);
    if (bytes === undefined) continue;
    const document = parsed(bytes);
    if (document?.["schema"] !== schema) {
      add(report, "changed", name, `${name} is not of schema ${schema}.`);
      continue;
    }
    const { sha256 } = Object(deployed(document));
    if (typeof sha256 === "string")
      claim(claims, manifestName, { from: name, where: name, sha256 });
    else add(report, "changed", name, `${name} does not name the manifest that was deployed.`);
  }
}

/**
 * @param {Uint8Array | undefined} bytes
 * @returns {[Kind, string]}
 */
function missingOrStrange(bytes) {
  if (bytes === undefined) return ["missing", "is missing"];
  return ["changed", `is not of schema ${executionSchema}`];
}

/**
 * @param {readonly Row[]} runs
 * @param {readonly Record<string, unknown>[]} ended
 * @param {{ notRun: readonly Record<string, unknown>[], report: AuditReport }} also
 */
function compareExits(runs, ended, { notRun, report }) {
  const statuses = new Map(ended.map(({ id, exitCode }) => [id, exitCode]));
  const reasons = new Map(notRun.map(({ id, reason }) => [id, reason]));
  for (const { id, exitCode } of runs) {
    if (reasons.has(id) && !statuses.has(id)) {
      const sentence = `Whether ${id} gave its results in this build: it did not run there, because ${reasons.get(id)}; what was accepted of it is published.`;
      report.notChecked.push({ gap: "not run", sentence });
      continue;
    }
    const actual = statuses.get(id) ?? "nothing";
    if (actual === exitCode) continue;
    const sentence = `${executionName} gives ${actual} as exit status of ${id}; the manifest gives ${exitCode}.`;
    add(report, "changed", executionName, sentence);
  }
}

/**
 * Compares one file with every claim about it.
 * @param {Place} place
 * @param {string} name
 * @param {readonly Claim[]} said
 * @param {AuditReport} report
 */
async function judgeFile(place, name, said, report) {
  if (!isInside(name)) {
    const sentence = `${said[0]?.where} names ${JSON.stringify(name)}, which is no path inside the copy; it was not read.`;
    add(report, "changed", said[0]?.from ?? name, sentence);
    return;
  }
  const before = report.problems.length;
  const bytes = await readOr(place, name, report);
  if (bytes === undefined) {
    const isTold = report.problems.slice(before).some((problem) => problem.name === name);
    if (!isTold && place.list === undefined && hostFiles.includes(name)) {
      const sentence = `${name}, which this host keeps to itself, as many do: a folder would have it.`;
      report.notChecked.push({ gap: "kept by the host", sentence });
      return;
    }
    if (!isTold && name !== sumsName && name !== executionName) {
      add(report, "missing", name, `${name} is missing (${wheres(said)}).`);
    }
    return;
  }
  report.files += 1;
  report.bytes += bytes.length;
  const actual = await sha256Of(bytes);
  const wrong = said.filter(({ sha256 }) => sha256 !== undefined && sha256 !== actual);
  const right = said.filter(({ sha256 }) => sha256 === actual);
  if (wrong.length === 0) {
    judgeContent(name, bytes, said, report);
  } else if (right.length > 0) {
    const expected = wrong.map(({ where, sha256 }) => `${where} (${sha256})`).join(", ");
    const sentence = `${name} has the digest ${actual} as in ${wheres(right)}, but not as in ${expected}: one of these documents was changed.`;
    add(report, "changed", wrong[0]?.from ?? name, sentence);
  } else {
    await tellChanged(name, { bytes, actual }, wrong, report);
  }
}

/**
 * Reports a file that matches none of its claimed digests.
 * @param {string} name
 * @param {{ bytes: Uint8Array<ArrayBuffer>, actual: string }} found
 * @param {readonly Claim[]} wrong
 * @param {AuditReport} report
 */
async function tellChanged(name, { bytes, actual }, wrong, report) {
  const original = await sha256Of(withoutCarriageReturns(bytes));
  if (wrong.every(({ sha256 }) => sha256 === original)) {
    const sentence = `${name} has Windows line endings (CRLF); with LF it is the published file, byte for byte.`;
    add(report, "line endings", name, sentence);
    return;
  }
  const expected = wrong.map(({ where, sha256 }) => `${sha256} in ${where}`).join(", ");
  const size = wrong.find((each) => each.bytes !== undefined)?.bytes;
  const sizes = size === undefined ? `${bytes.length} bytes` : `${bytes.length} bytes for ${size}`;
  const sentence = `${name} is not the published file: sha256 expected ${expected}; found ${actual}; ${sizes}.`;
  add(report, "changed", name, sentence);
}

/**
 * Checks the size and the schema name of a file whose digest is right.
 * @param {string} name
 * @param {Uint8Array} bytes
 * @param {readonly Claim[]} said
 * @param {AuditReport} report
 */
function judgeContent(name, bytes, said, report) {
  for (const { from, where, bytes: size, schema } of said) {
    if (size !== undefined && size !== bytes.length) {
      add(report, "changed", from, `${where} gives ${name} ${size} bytes; it has ${bytes.length}.`);
    }
    if (schema === undefined) continue;
    const document = parsed(bytes);
    const isSchema = name.startsWith("schemas/");
    const named = isSchema
      ? Object(Object(document?.["properties"])["schema"]).const
      : document?.["schema"];
    if (named === schema) continue;
    add(
      report,
      "changed",
      name,
      `${name} is of schema ${named ?? "none"}, not ${schema} (${where}).`,
    );
  }
}

/**
 * Reports files that no document lists.
 * @param {Place} place
 * @param {Claims} claims
 * @param {AuditReport} report
 * @param {boolean} pagesListed
 */
async function findExtra(place, claims, report, pagesListed) {
  if (place.list === undefined) return;
  for (const name of await place.list()) {
    if (claims.has(name) || name === executionName || name === sumsName) continue;
    if (attestations.test(name) || (!pagesListed && !ownFolders.test(name))) continue;
    add(report, "extra", name, `${name} is there, but no published list names it.`);
  }
}

/**
 * @param {Place} place
 * @param {AuditReport} report
 * @param {boolean} pagesListed
 * @returns {NotChecked[]}
 */
function gaps(place, report, pagesListed) {
  /** @type {NotChecked[]} */
  const all = [
    {
      gap: "origin",
      sentence: `Whether this is the manifest of the sources: someone who changes everything can write all digests anew. Compare sha256 ${report.manifest} with a checkout's ${manifestName}, or give that one with --manifest.`,
    },
    {
      gap: "signature",
      sentence:
        "Who published it: no signature was verified. In a checkout, npm run audit -- FOLDER|ADDRESS --repository OWNER/NAME verifies it; or with gh: gh attestation verify execution.json --repo OWNER/NAME, and then --execution with its digest here.",
    },
    {
      gap: "rerun",
      sentence:
        "Whether the programs give these results: in a checkout, npm run audit -- FOLDER|ADDRESS --rerun runs them.",
    },
    {
      gap: "certificates",
      sentence:
        "Whether the certificates inside the results hold: in a checkout, npm run audit checks them.",
    },
    {
      gap: "clocks",
      sentence: `What ${executionName} says of clocks, memory, machine and tools: nothing says what they have to be.`,
    },
  ];
  if (place.list === undefined) {
    all.push({
      gap: "unlisted",
      sentence: "Whether more files lie there than are listed: an address gives no listing.",
    });
  }
  if (!pagesListed) {
    all.push({
      gap: "pages",
      sentence: `Pages, their scripts and styles: their digests stand in ${executionName}.`,
    });
  } else if (report.trusted !== "every file") {
    all.push({
      gap: "pages not held",
      sentence: `Whether the pages are those that were published: only ${executionName} has their digests. Compare its sha256 ${report.execution} with one that you trust, or give that one with --execution.`,
    });
  }
  return report.trusted === "nothing" ? all : all.filter(({ gap }) => gap !== "origin");
}

/**
 * @param {readonly Claim[]} said
 */
function wheres(said) {
  return said.map(({ where }) => where).join(", ");
}

/**
 * Tells whether a path is relative, uses forward slashes and stays inside the copy.
 * @param {string} name
 */
function isInside(name) {
  return !/^\/|\\|:|(^|\/)\.{0,2}(\/|$)/.test(name);
}

/**
 * @param {Uint8Array} bytes
 */
function textOf(bytes) {
  return new TextDecoder().decode(bytes);
}

/**
 * Parses a JSON object, or returns `undefined`.
 * @param {Uint8Array} bytes
 * @returns {Record<string, unknown> | undefined}
 */
function parsed(bytes) {
  try {
    const value = JSON.parse(textOf(bytes));
    return typeof value === "object" && value !== null ? value : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns the items of an array as objects, and none for any other value.
 * @param {unknown} value
 * @returns {Record<string, unknown>[]}
 */
function listOf(value) {
  return Array.isArray(value) ? value.map((item) => Object(item)) : [];
}

/**
 * Returns the bytes with each CR LF as LF.
 * @param {Uint8Array} bytes
 */
export function withoutCarriageReturns(bytes) {
  const kept = new Uint8Array(bytes.length);
  let [from, length] = [0, 0];
  for (let at = bytes.indexOf(0x0d); at !== -1; at = bytes.indexOf(0x0d, at + 1)) {
    if (bytes[at + 1] !== 0x0a) continue;
    kept.set(bytes.subarray(from, at), length);
    length += at - from;
    from = at + 1;
  }
  kept.set(bytes.subarray(from), length);
  return kept.subarray(0, length + bytes.length - from);
}

/**
 * @param {readonly string[]} items
 * @param {(item: string) => Promise<void>} work
 */
async function inParallel(items, work) {
  const queue = [...items];
  const worker = async () => {
    for (let item = queue.shift(); item !== undefined; item = queue.shift()) await work(item);
  };
  await Promise.all(Array.from({ length: readsAtOnce }, worker));
}

/**
 * Opens the folder or address that the user typed.
 * @param {string} typed
 * @returns {Promise<Place>}
 */
export async function placeOf(typed) {
  if (/^https?:\/\//.test(typed)) return addressPlace(typed);
  const { fileURLToPath } = await import("node:url");
  return folderPlace(typed.startsWith("file:") ? fileURLToPath(typed) : typed);
}

/**
 * Returns the digests that were typed, or what is wrong with one.
 * @param {{ manifest?: string | undefined, execution?: string | undefined }} typed
 * @returns {{ manifest?: string, execution?: string } | string}
 */
export function trustedDigests({ manifest, execution }) {
  /** @type {{ manifest?: string, execution?: string }} */
  const digests = {};
  for (const [name, text] of /** @type {const} */ ([
    ["manifest", manifest],
    ["execution", execution],
  ])) {
    if (text === undefined) continue;
    const digest = text.trim().toLowerCase();
    if (!/^[0-9a-f]{64}$/.test(digest)) {
      return `--${name} takes a SHA-256, which is 64 hexadecimal digits; this is ${JSON.stringify(text)}.`;
    }
    digests[name] = digest;
  }
  return digests;
}

/** @returns {Promise<number>} the exit status */
async function main() {
  const { parseArgs } = await import("node:util");
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      manifest: { type: "string" },
      execution: { type: "string" },
      json: { type: "boolean", default: false },
      help: { type: "boolean", short: "h", default: false },
    },
  });
  const { json, help } = values;
  if (help || positionals.length > 1) {
    (help ? process.stdout : process.stderr).write(`${usage}\n`);
    return help ? 0 : 2;
  }
  const digests = trustedDigests(values);
  if (typeof digests === "string") throw new Error(digests);
  const place = await placeOf(positionals[0] ?? new URL(".", import.meta.url).href);
  const report = await audit(place, digests);
  process.stdout.write(json ? `${JSON.stringify(report, null, 2)}\n` : auditText(report));
  return report.status;
}

/** Tells whether Node was started with this file, rather than importing it. */
async function isProgram() {
  const started = globalThis.process?.argv?.[1];
  if (started === undefined || !import.meta.url.startsWith("file:")) return false;
  const { realpathSync } = await import("node:fs");
  const { fileURLToPath } = await import("node:url");
  try {
    return realpathSync(started) === realpathSync(fileURLToPath(import.meta.url));
  } catch {
    return false;
  }
}

if (await isProgram()) {
  try {
    process.exitCode = await main();
  } catch (error) {
    process.stderr.write(`audit: ${error instanceof Error ? error.message : String(error)}\n`);
    process.exitCode = 2;
  }
}
