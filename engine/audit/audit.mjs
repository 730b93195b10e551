// Audits a published copy: checks every file against the copy's manifest and checksum lists.
// It has no dependencies, and runs in Node 20 or newer (`node audit.mjs DIRECTORY|URL`) and in a browser
// (`import { addressPlace, audit } from "./audit.mjs"`).
// Generated from engine/audit/standalone/ by `node scripts/auditor.ts`. Do not edit.

// bytes.ts
/** Returns the SHA-256 digest in lowercase hexadecimal. */
async function sha256Of(bytes) {
  // Node's WebCrypto copies the bytes to another thread, which costs more than hashing a small file.
  const ofNode = globalThis.process?.getBuiltinModule?.("node:crypto");
  if (ofNode !== void 0) return ofNode.createHash("sha256").update(bytes).digest("hex");
  if (globalThis.crypto?.subtle === void 0) {
    throw new Error(
      "WebCrypto is not available. Use Node 20 or newer, or a page on https or localhost."
    );
  }
  const digest = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return [...digest].map((byte) => byte.toString(16).padStart(2, "0")).join("");
}
/** Returns the bytes with each CRLF replaced by LF. */
function withoutCarriageReturns(bytes) {
  const kept = new Uint8Array(bytes.length);
  let [from, length] = [0, 0];
  for (let at = bytes.indexOf(13); at !== -1; at = bytes.indexOf(13, at + 1)) {
    if (bytes[at + 1] !== 10) continue;
    kept.set(bytes.subarray(from, at), length);
    length += at - from;
    from = at + 1;
  }
  kept.set(bytes.subarray(from), length);
  return kept.subarray(0, length + bytes.length - from);
}
/** Parses a JSON object. Returns `undefined` for anything else. */
function parseObject(bytes) {
  try {
    const value = JSON.parse(new TextDecoder().decode(bytes));
    return typeof value === "object" && value !== null ? value : void 0;
  } catch {
    return void 0;
  }
}
/** Returns the items of an array as objects, and an empty list for any other value. */
function listOf(value) {
  return Array.isArray(value) ? value.map((item) => Object(item)) : [];
}

// report.ts
/** Records a problem with the file called `name`. */
function addProblem(report, kind, name, sentence) {
  report.problems.push({ kind, name, sentence });
}
/** Returns the exit code: 1 when something is wrong, 2 when something could not be checked, otherwise 0. */
function statusOf(problems) {
  if (problems.some(({ kind }) => kind !== "could not check")) return 1;
  return problems.length > 0 ? 2 : 0;
}

// copy.ts
var secondsMax = 60;
/** Opens a copy in a directory. Node only. */
async function folderPlace(folder) {
  const { readdir, readFile } = await import("node:fs/promises");
  const list = async (below) => {
    const entries = await readdir(`${folder}/${below}`, { withFileTypes: true });
    const names = await Promise.all(
      entries.map((entry) => {
        const name = `${below}${entry.name}`;
        return entry.isDirectory() ? list(`${name}/`) : [name];
      })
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
        if (["ENOENT", "ENOTDIR", "EISDIR"].includes(Object(error).code)) return void 0;
        throw error;
      }
    }
  };
}
/**
 * Opens a copy at a URL, bypassing the browser's cache. `stopped` aborts all further reads, and `query` is
 * appended to the URL of each file.
 */
function addressPlace(address, stopped, query = "") {
  const base = address.endsWith("/") ? address : `${address}/`;
  return {
    address: base,
    async read(name) {
      const path = name.split("/").map(encodeURIComponent).join("/");
      const late = AbortSignal.timeout(secondsMax * 1e3);
      const signal = stopped === void 0 ? late : AbortSignal.any([stopped, late]);
      const response = await fetch(new URL(path + query, base), { cache: "no-store", signal });
      if (response.status === 404 || response.status === 410) return void 0;
      if (!response.ok) throw new Error(`the server returned HTTP ${response.status}`);
      return new Uint8Array(await response.arrayBuffer());
    }
  };
}
/** Opens the directory or URL that the user typed. */
async function placeOf(typed) {
  if (/^https?:\/\//.test(typed)) return addressPlace(typed);
  const { fileURLToPath } = await import("node:url");
  return folderPlace(typed.startsWith("file:") ? fileURLToPath(typed) : typed);
}
/** Reads a file, or returns `undefined`. Reports a read error, but leaves a missing file to the caller. */
async function readOrReport(copy, name, report) {
  try {
    return await copy.read(name);
  } catch (error) {
    const cause = error instanceof Error ? error.cause ?? error : error;
    const why = cause instanceof Error ? cause.message : String(cause);
    addProblem(report, "could not check", name, `${name} could not be read: ${why}.`);
    return void 0;
  }
}

// names.ts
var manifestName = "deploy-manifest.json";
var sumsName = "SHA256SUMS";
var executionName = "execution.json";
var firstManifestSchema = "receipts.manifest/1";
var secondManifestSchema = "receipts.manifest/2";
var executionSchema = "receipts.execution/1";

// check-files.ts
/** Directories in which every file must be listed. */
var ownFolders = /^(artifacts|sources|schemas)\//;
/** Signatures are made after the build, so no list includes them. */
var attestations = /^attestations\/[\w-]+\.sigstore\.json$/;
/** Files that many hosts use as configuration and do not serve. */
var hostFiles = ["_headers", "404.html"];
/** Compares one file with every claim about it. */
async function checkFile(copy, name, claims, report) {
  if (!isInside(name)) {
    const sentence = `${claims[0]?.where} names ${JSON.stringify(name)}, which is not a path inside the copy; it was not read.`;
    addProblem(report, "changed", claims[0]?.from ?? name, sentence);
    return;
  }
  const before = report.problems.length;
  const bytes = await readOrReport(copy, name, report);
  if (bytes === void 0) {
    if (report.problems.slice(before).some((problem) => problem.name === name)) return;
    if (copy.list === void 0 && hostFiles.includes(name)) {
      const sentence = `${name}: this host does not serve it. Audit a directory to check it.`;
      report.notChecked.push({ gap: "kept by the host", sentence });
    } else if (name !== sumsName && name !== executionName) {
      addProblem(report, "missing", name, `${name} is missing (${locations(claims)}).`);
    }
    return;
  }
  report.files += 1;
  report.bytes += bytes.length;
  const actual = await sha256Of(bytes);
  const wrong = claims.filter(({ sha256 }) => sha256 !== void 0 && sha256 !== actual);
  const right = claims.filter(({ sha256 }) => sha256 === actual);
  if (wrong.length === 0) {
    checkContent(name, bytes, claims, report);
  } else if (right.length > 0) {
    const expected = wrong.map(({ where, sha256 }) => `${where} (${sha256})`).join(", ");
    const sentence = `${name} has digest ${actual}, which matches ${locations(right)} but not ${expected}: one of these documents was changed.`;
    addProblem(report, "changed", wrong[0]?.from ?? name, sentence);
  } else {
    await reportChanged(name, { bytes, actual }, wrong, report);
  }
}
/** Reports a file that matches none of its claimed digests. */
async function reportChanged(name, { bytes, actual }, wrong, report) {
  const original = await sha256Of(withoutCarriageReturns(bytes));
  if (wrong.every(({ sha256 }) => sha256 === original)) {
    const sentence2 = `${name} has Windows line endings (CRLF); with LF it matches the published file.`;
    addProblem(report, "line endings", name, sentence2);
    return;
  }
  const expected = wrong.map(({ where, sha256 }) => `${sha256} in ${where}`).join(", ");
  const size = wrong.find((each) => each.bytes !== void 0)?.bytes;
  const sizes = `${bytes.length} bytes${size === void 0 ? "" : `, expected ${size}`}`;
  const sentence = `${name} is not the published file: sha256 expected ${expected}; found ${actual}; ${sizes}.`;
  addProblem(report, "changed", name, sentence);
}
/** Checks the size and the schema name of a file whose digest matches. */
function checkContent(name, bytes, claims, report) {
  for (const { from, where, bytes: size, schema } of claims) {
    if (size !== void 0 && size !== bytes.length) {
      addProblem(
        report,
        "changed",
        from,
        `${name} has ${bytes.length} bytes; expected ${size} (${where}).`
      );
    }
    if (schema === void 0) continue;
    const document = parseObject(bytes);
    const named = name.startsWith("schemas/") ? Object(Object(document?.["properties"])["schema"]).const : document?.["schema"];
    if (named === schema) continue;
    addProblem(
      report,
      "changed",
      name,
      `${name} has schema ${named ?? "none"}; expected ${schema} (${where}).`
    );
  }
}
/** Reports files that no document lists. */
async function findExtraFiles(copy, claims, report, pagesListed) {
  if (copy.list === void 0) return;
  for (const name of await copy.list()) {
    if (claims.has(name) || name === executionName || name === sumsName) continue;
    if (attestations.test(name) || !pagesListed && !ownFolders.test(name)) continue;
    addProblem(report, "extra", name, `${name} is not in any published file list.`);
  }
}
function locations(claims) {
  return claims.map(({ where }) => where).join(", ");
}
/** Returns whether a path is relative, uses forward slashes and stays inside the copy. */
function isInside(name) {
  return !/^\/|\\|:|(^|\/)\.{0,2}(\/|$)/.test(name);
}

// claims.ts
/** Records what a document states about a file: that it exists, and perhaps its digest, size or schema. */
function addClaim(claims, name, claim) {
  claims.set(name, [...claims.get(name) ?? [], claim]);
}

// checksums.ts
/** Collects the claims of `SHA256SUMS`, which must list every file that has been claimed so far. */
async function claimBySums(copy, claims, report) {
  const bytes = await readOrReport(copy, sumsName, report);
  if (bytes === void 0) {
    if (!report.problems.some(({ name }) => name === sumsName)) {
      addProblem(
        report,
        "missing",
        sumsName,
        `${sumsName} is missing: only the manifest was used.`
      );
    }
    return;
  }
  const listed = parseSums(bytes, report);
  for (const [name, claim] of listed) addClaim(claims, name, claim);
  // The manifest's claims were collected first, so a file whose first claim is from this list belongs to no run.
  for (const [name, [first]] of claims) {
    if (!listed.has(name)) {
      const sentence = `${sumsName} does not list ${name}, which is required by ${first?.where}.`;
      addProblem(report, "missing", sumsName, sentence);
    } else if (/^(artifacts|sources)\//.test(name) && first?.from === sumsName) {
      const sentence = `${name} is listed in ${sumsName}, but belongs to no run in the manifest.`;
      addProblem(report, "extra", name, sentence);
    }
  }
}
/** Parses a list in `sha256sum` format into claims by file name. */
function parseSums(bytes, report) {
  const listed = /* @__PURE__ */ new Map();
  const lines = new TextDecoder().decode(bytes).split(/\r?\n/);
  if (lines.at(-1) === "") lines.pop();
  for (const [index, line] of lines.entries()) {
    const [, sha256, name] = /^([0-9a-f]{64}) [ *](\S.*)$/.exec(line) ?? [];
    const where = `${sumsName}:${index + 1}`;
    if (sha256 === void 0 || name === void 0) {
      addProblem(report, "changed", sumsName, `${where}: expected a digest and a file name.`);
    } else if (listed.has(name)) {
      addProblem(report, "changed", sumsName, `${where}: ${name} is listed twice.`);
    } else {
      listed.set(name, { from: sumsName, where, sha256 });
    }
  }
  return listed;
}

// deploy-documents.ts
/** The documents about a deploy: file name, schema, and where each names the deployed manifest. */
var deployDocuments = [
  ["builders.json", "receipts.builders/1", (document) => document["manifest"]],
  ["diff.json", "receipts.diff/1", (document) => document["after"]],
  [
    "history.json",
    "receipts.history/1",
    (document) => listOf(document["deploys"]).at(-1)?.["manifest"]
  ]
];
/**
 * Collects the manifest digest that each deploy document claims. A missing document is reported later, if
 * `execution.json` lists it.
 */
async function claimByDeploys(copy, claims, report) {
  for (const [name, schema, deployed] of deployDocuments) {
    const bytes = await readOrReport(copy, name, report);
    if (bytes === void 0) continue;
    const document = parseObject(bytes);
    if (document?.["schema"] !== schema) {
      addProblem(report, "changed", name, `${name} does not have schema ${schema}.`);
      continue;
    }
    const { sha256 } = Object(deployed(document));
    if (typeof sha256 === "string") {
      addClaim(claims, manifestName, { from: name, where: name, sha256 });
    } else {
      addProblem(report, "changed", name, `${name} does not name the deployed manifest.`);
    }
  }
}
/**
 * Requires the top-level files that the RO-Crate describes, such as a project's own checking program. A missing
 * or damaged RO-Crate is reported later, against `execution.json`.
 */
async function claimByCrate(copy, claims, report) {
  const from = "ro-crate-metadata.json";
  const bytes = await readOrReport(copy, from, report);
  if (bytes === void 0) return;
  const dataset = listOf(parseObject(bytes)?.["@graph"]).find((entity) => entity["@id"] === "./");
  for (const { "@id": name } of listOf(dataset?.["hasPart"])) {
    if (typeof name !== "string" || name.includes("/") || name === sumsName) continue;
    addClaim(claims, name, { from, where: from });
  }
}

// manifest.ts
/** Returns the well-formed runs of a manifest. */
function manifestRows(bytes) {
  const schema = schemaOf(bytes);
  return listOf(parseObject(bytes)?.["runs"]).flatMap((run) => parseRun(run, schema) ?? []);
}
/** Returns the version that a manifest is checked against: the first, unless it names the second. */
function schemaOf(bytes) {
  const isSecond = parseObject(bytes)?.["schema"] === secondManifestSchema;
  return isSecond ? secondManifestSchema : firstManifestSchema;
}
/** Returns the well-formed runs of a manifest, and reports the malformed ones. */
function readRuns(bytes, report) {
  const manifest = parseObject(bytes);
  const schema = schemaOf(bytes);
  if (manifest?.["schema"] !== schema) {
    const found = manifest === void 0 ? "is not a JSON object" : `has schema ${manifest["schema"]}`;
    const sentence = `${manifestName} ${found}; expected ${firstManifestSchema} or ${secondManifestSchema}. No run was checked.`;
    addProblem(report, "could not check", manifestName, sentence);
    return [];
  }
  return listOf(manifest["runs"]).flatMap((entry, index) => {
    const run = parseRun(entry, schema);
    if (run !== void 0) return [run];
    const sentence = `${manifestName} has a malformed run at /runs/${index}.`;
    addProblem(report, "could not check", manifestName, sentence);
    return [];
  });
}
function parseRun(run, schema) {
  const { id, exitCode, directory } = run;
  const { worker } = Object(run["browser"]);
  const inputs = run["materials"];
  if (!Array.isArray(inputs)) return void 0;
  const withheld = schema === secondManifestSchema ? inputs.filter(isWithheld) : [];
  const published = inputs.filter((input) => !withheld.includes(input));
  const [materials, products, byproducts] = [published, run["products"], run["byproducts"]].map(
    parseFileList
  );
  if (typeof id !== "string" || typeof exitCode !== "number") return void 0;
  if (materials === void 0 || products === void 0 || byproducts === void 0) {
    return void 0;
  }
  return {
    id,
    directory: typeof directory === "string" ? directory : "",
    command: stringsOf(run["command"]),
    exitCode,
    materials,
    withheld: withheld.map(({ name }) => name),
    products,
    byproducts,
    requires: stringsOf(run["requires"]),
    ...typeof worker === "string" ? { worker } : {}
  };
}
function isWithheld(input) {
  const { name, publish } = Object(input);
  return typeof name === "string" && (publish === "name" || publish === "digest");
}
function stringsOf(list) {
  return Array.isArray(list) ? list.filter((item) => typeof item === "string") : [];
}
/** Parses a list of files with digests. Returns `undefined` when an entry has no name or no digest. */
function parseFileList(list) {
  if (!Array.isArray(list)) return void 0;
  const files = listOf(list).flatMap(({ name, digest, bytes, schema, mediaType }) => {
    const { sha256 } = Object(digest);
    if (typeof name !== "string" || typeof sha256 !== "string") return [];
    return [
      {
        name,
        sha256,
        ...typeof bytes === "number" ? { bytes } : {},
        ...typeof schema === "string" && mediaType === "application/json" ? { schema } : {}
      }
    ];
  });
  return files.length === list.length ? files : void 0;
}
/** Collects the manifest's claims: the inputs and outputs of each run, their schemas, and the audit program. */
function claimByManifest(runs, manifestSchema, claims) {
  const from = manifestName;
  const needSchema = (schema, where) => addClaim(claims, `schemas/${schema.replace("/", "-")}.json`, { from, where, schema });
  for (const { id, materials, products, byproducts } of runs) {
    for (const { name, ...stated } of materials) {
      addClaim(claims, `sources/${name}`, { from, where: `${from}, read by ${id}`, ...stated });
    }
    const where = `${from}, written by ${id}`;
    for (const { name, ...stated } of products) {
      addClaim(claims, `artifacts/${id}/${name}`, { from, where, ...stated });
      if (stated.schema !== void 0) needSchema(stated.schema, where);
    }
    for (const { name, ...stated } of byproducts) {
      addClaim(claims, `artifacts/${id}/${name}.txt`, { from, where, ...stated });
    }
  }
  for (const schema of [manifestSchema, executionSchema]) needSchema(schema, manifestName);
  addClaim(claims, "audit.mjs", { from, where: "every published copy" });
}

// execution.ts
/**
 * Collects the claims of `execution.json` about the manifest and the pages, and checks its exit codes. Returns
 * whether it lists the pages.
 */
async function claimByExecution(copy, runs, claims, report) {
  const from = executionName;
  const before = report.problems.length;
  const bytes = await readOrReport(copy, from, report);
  if (report.problems.length > before) return false;
  const consequence = "pages and exit codes were not checked";
  if (bytes === void 0) {
    addProblem(report, "missing", from, `${from} is missing: ${consequence}.`);
    return false;
  }
  report.execution = await sha256Of(bytes);
  const execution = parseObject(bytes);
  if (execution?.["schema"] !== executionSchema) {
    addProblem(
      report,
      "changed",
      from,
      `${from} does not have schema ${executionSchema}: ${consequence}.`
    );
    return false;
  }
  addClaim(claims, manifestName, {
    from,
    where: from,
    sha256: Object(execution["manifest"]).sha256
  });
  compareExitCodes(runs, execution, report);
  const files = parseFileList(execution["files"]);
  if (files === void 0) {
    addProblem(
      report,
      "changed",
      from,
      `${from} has a malformed file list: pages were not checked.`
    );
    return false;
  }
  for (const { name, ...stated } of files) addClaim(claims, name, { from, where: from, ...stated });
  return true;
}
function compareExitCodes(runs, execution, report) {
  const codes = new Map(listOf(execution["runs"]).map(({ id, exitCode }) => [id, exitCode]));
  const reasons = new Map(listOf(execution["notRun"]).map(({ id, reason }) => [id, reason]));
  for (const { id, exitCode } of runs) {
    if (reasons.has(id) && !codes.has(id)) {
      const sentence2 = `Whether ${id} reproduces: this build did not run it (${reasons.get(id)}) and published its accepted outputs.`;
      report.notChecked.push({ gap: "not run", sentence: sentence2 });
      continue;
    }
    const actual = codes.get(id);
    if (actual === exitCode) continue;
    const recorded = actual === void 0 ? "no exit code" : `exit code ${actual}`;
    const sentence = `${executionName} records ${recorded} for ${id}; the manifest expects ${exitCode}.`;
    addProblem(report, "changed", executionName, sentence);
  }
}

// not-checked.ts
/** Lists what this audit did not check, and how to check it. */
function gapsOf(copy, report, pagesListed) {
  const all = [
    {
      gap: "origin",
      sentence: `Whether the manifest is the project's: anyone who can change every file can also replace every digest. Compare sha256 ${report.manifest} with ${manifestName} in a checkout, or pass that file's digest with --manifest.`
    },
    {
      gap: "signature",
      sentence: "The publisher: no signature was verified. In a checkout, run npm run audit -- DIRECTORY|URL --repository OWNER/NAME. Or run gh attestation verify execution.json --repo OWNER/NAME, and pass that file's digest with --execution."
    },
    {
      gap: "rerun",
      sentence: "Whether the commands reproduce these results. Run receipts audit DIRECTORY|URL --rerun, or in a checkout npm run audit -- DIRECTORY|URL --rerun."
    },
    {
      gap: "certificates",
      sentence: "Whether the certificates inside the results are valid. In a checkout, npm run audit checks them."
    },
    {
      gap: "clocks",
      sentence: `The times, memory use, machine and tools in ${executionName}: there are no expected values to compare them with.`
    }
  ];
  if (copy.list === void 0) {
    all.push({
      gap: "unlisted",
      sentence: "Whether the server has unlisted files: a URL has no directory listing."
    });
  }
  if (!pagesListed) {
    all.push({
      gap: "pages",
      sentence: `Pages, scripts and styles: their digests are in ${executionName}.`
    });
  } else if (report.trusted !== "every file") {
    all.push({
      gap: "pages not held",
      sentence: `Whether the pages are the published ones: only ${executionName} has their digests. Compare its sha256 ${report.execution} with a digest that you trust, or pass that digest with --execution.`
    });
  }
  return report.trusted === "nothing" ? all : all.filter(({ gap }) => gap !== "origin");
}
/** Lists the runs whose inputs the publisher withheld. */
function withheldGaps(runs) {
  return runs.filter(({ withheld }) => withheld.length > 0).map(({ id, withheld }) => ({
    gap: "withheld",
    sentence: `Withheld inputs of ${id}: ${withheld.join(", ")}. The run cannot be repeated from this copy, and the published manifest can differ from the one in a checkout.`
  }));
}

// audit.ts
var readsAtOnce = 8;
/**
 * Audits a copy: collects what its documents claim about each file, then checks each file against those claims.
 * Problems go into the report and are never thrown.
 *
 * Options: `manifest` and `execution` are the digests that those two documents must have, `skip(name)` leaves
 * files out, and `onFile(name, total)` is called after each file.
 */
async function audit(copy, options = {}) {
  const report = emptyReport(copy, trustedBy(options));
  const manifest = await readOrReport(copy, manifestName, report);
  if (manifest === void 0) {
    if (report.problems.length === 0) {
      addProblem(
        report,
        "missing",
        manifestName,
        `${manifestName} is missing: the audit needs it.`
      );
    }
    return report;
  }
  report.manifest = await sha256Of(manifest);
  const runs = readRuns(manifest, report);
  report.runs = runs.length;
  const claims = /* @__PURE__ */ new Map();
  claimByManifest(runs, schemaOf(manifest), claims);
  report.heldByManifest = [...claims.values()].filter(
    (each) => each.some(({ sha256 }) => sha256 !== void 0)
  ).length;
  await claimByCrate(copy, claims, report);
  await claimBySums(copy, claims, report);
  const pagesListed = await claimByExecution(copy, runs, claims, report);
  await claimByDeploys(copy, claims, report);
  claimByUser(options, claims);
  const names = [...claims.keys()].filter((name) => options.skip?.(name) !== true).sort();
  await inParallel(names, async (name) => {
    await checkFile(copy, name, claims.get(name) ?? [], report);
    options.onFile?.(name, names.length);
  });
  await findExtraFiles(copy, claims, report, pagesListed);
  report.notChecked.push(...withheldGaps(runs), ...gapsOf(copy, report, pagesListed));
  const skipped = claims.size - names.length;
  if (skipped > 0)
    report.notChecked.push({ gap: "skipped", sentence: `${skipped} files that you skipped.` });
  report.problems.sort(
    (left, right) => left.name < right.name ? -1 : Number(left.name > right.name)
  );
  report.status = statusOf(report.problems);
  return report;
}
function emptyReport(copy, trusted) {
  return {
    status: 2,
    place: copy.address,
    runs: 0,
    files: 0,
    bytes: 0,
    manifest: null,
    execution: null,
    heldByManifest: 0,
    trusted,
    problems: [],
    notChecked: [],
    signatures: []
  };
}
function trustedBy({ manifest, execution }) {
  if (execution !== void 0) return "every file";
  return manifest === void 0 ? "nothing" : "manifest";
}
function claimByUser({ manifest, execution }, claims) {
  const from = "the digest you gave";
  if (manifest !== void 0)
    addClaim(claims, manifestName, { from, where: from, sha256: manifest });
  if (execution !== void 0)
    addClaim(claims, executionName, { from, where: from, sha256: execution });
}
async function inParallel(items, work) {
  const queue = [...items];
  const worker = async () => {
    for (let item = queue.shift(); item !== void 0; item = queue.shift()) await work(item);
  };
  await Promise.all(Array.from({ length: readsAtOnce }, worker));
}

// report-text.ts
/** The last line of a clean report, which depends on what the user trusts. */
var cleanLines = {
  nothing: "clean: every file matches this copy's own digests",
  manifest: `clean: inputs and outputs match the trusted manifest; pages and other files match only this copy's own ${executionName}`,
  "every file": "clean"
};
/** Returns the report as text: what was read, each problem, and what was not checked. */
function auditText(report) {
  const { place, runs, files, bytes, problems, notChecked, signatures, status } = report;
  const lines = [
    `${place}: ${runs} ${runs === 1 ? "run" : "runs"}, ${files} files, ${Math.round(bytes / 1024)} kB read`,
    ...coverageLines(report)
  ];
  for (const { predicateType, signer, commit, files: signed } of signatures) {
    lines.push(
      `signed: ${predicateType} over ${signed} files, by ${signer}, commit ${commit ?? "unknown"}`
    );
  }
  if (problems.length > 0) lines.push("");
  for (const { kind, sentence } of problems) lines.push(`${kind}: ${sentence}`);
  const wrong = problems.filter(({ kind }) => kind !== "could not check");
  if (wrong.length > 0 && wrong.every(({ kind }) => kind === "line endings")) {
    lines.push(
      "Only line endings differ. A program converted this copy to CRLF (git with core.autocrlf, an editor, or an FTP client in text mode). Copy it again in binary mode."
    );
  }
  if (notChecked.length > 0) lines.push("", "Not checked:");
  for (const { sentence } of notChecked) lines.push(`- ${sentence}`);
  const verdicts = [cleanLines[report.trusted], `${wrong.length} found`, "audit incomplete"];
  return `${lines.join("\n")}

${verdicts[status]}
`;
}
/** Returns the lines that say which document covers which files. */
function coverageLines({ manifest, execution, heldByManifest, trusted }) {
  if (manifest === null) return [];
  const lines = [
    `${manifestName} sha256 ${manifest}: covers ${heldByManifest} input and output files, but no pages`
  ];
  if (execution !== null)
    lines.push(`${executionName} sha256 ${execution}: covers pages and all other files`);
  if (trusted === "manifest") {
    lines.push(
      `Warning: the manifest digest does not cover HTML pages. Pass --execution with a trusted digest of ${executionName} to verify them too.`
    );
  }
  return lines;
}

// trusted-digests.ts
/** Normalizes the values of `--manifest` and `--execution`. Returns an error message if one is not a digest. */
function trustedDigests(typed) {
  const digests = {};
  for (const name of ["manifest", "execution"]) {
    const text = typed[name];
    if (text === void 0) continue;
    const digest = text.trim().toLowerCase();
    if (!/^[0-9a-f]{64}$/.test(digest)) {
      return `--${name} takes a SHA-256 digest (64 hexadecimal digits), not ${JSON.stringify(text)}.`;
    }
    digests[name] = digest;
  }
  return digests;
}

// main.ts
var usage = `Usage: node audit.mjs [DIRECTORY|URL] [--manifest SHA256] [--execution SHA256] [--json]

Checks a published copy against its deploy-manifest.json, SHA256SUMS and execution.json. Reports
changed, missing and extra files, and lists what it did not check. By default it audits the directory
that contains this program.

  --manifest SHA256   the expected digest of deploy-manifest.json, for example from a checkout;
                      covers the inputs and outputs of runs, but no pages
  --execution SHA256  the expected digest of execution.json, for example a signed one; covers every file
  --json              print the report as JSON

Exit codes: 0 clean; 1 problems were found; 2 the audit could not run or is incomplete.`;
/** Runs the command line and returns the exit code. */
async function main() {
  const { parseArgs } = await import("node:util");
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      manifest: { type: "string" },
      execution: { type: "string" },
      json: { type: "boolean", default: false },
      help: { type: "boolean", short: "h", default: false }
    }
  });
  const { json, help } = values;
  if (help || positionals.length > 1) {
    (help ? process.stdout : process.stderr).write(`${usage}
`);
    return help ? 0 : 2;
  }
  const digests = trustedDigests(values);
  if (typeof digests === "string") throw new Error(digests);
  const copy = await placeOf(positionals[0] ?? new URL(".", import.meta.url).href);
  const report = await audit(copy, digests);
  process.stdout.write(json ? `${JSON.stringify(report, null, 2)}
` : auditText(report));
  return report.status;
}
/** Returns whether Node was started with this file, as opposed to importing it. */
async function isProgram() {
  const started = globalThis.process?.argv?.[1];
  if (started === void 0 || !import.meta.url.startsWith("file:")) return false;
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
    process.stderr.write(`audit: ${error instanceof Error ? error.message : String(error)}
`);
    process.exitCode = 2;
  }
}
export {
  addressPlace,
  audit,
  auditText,
  folderPlace,
  manifestName,
  manifestRows,
  placeOf,
  sha256Of,
  statusOf,
  trustedDigests,
  withoutCarriageReturns
};
