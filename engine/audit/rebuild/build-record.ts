import { parseObject, toObjectList } from "../standalone/bytes.ts";
import type { PublishedCopy } from "../standalone/copy.ts";
import { executionName, formatNames } from "../standalone/names.ts";

/** The facts that decide a build's bytes. */
export type Fact = "commit" | "tree" | "repository" | "branch" | "address" | "basePath" | "node";

/** The part of `execution.json` that the comparison uses. A value that is absent or malformed is left out. */
export type BuildRecord = {
  readonly facts: Readonly<Record<Fact, string | undefined>>;
  /** The directory of the copy in its site, such as `receipts`. */
  readonly sitePath: string | undefined;
  readonly notRun: readonly string[];
  /** The files that `.assetsignore` excludes. */
  readonly unserved: ReadonlySet<unknown>;
  /** The files that the project adds as records of one build. */
  readonly records: readonly string[];
  readonly files: readonly { readonly name: string; readonly isRetained: boolean }[];
};

/** Reads the record of a build. The check of the files reports one that is missing or damaged. */
export async function readBuildRecord(copy: PublishedCopy): Promise<BuildRecord> {
  const bytes = await copy.read(executionName).catch(() => undefined);
  const { commit, settings, tools, site, notRun, files, unserved, records } = Object(
    bytes && parseObject(bytes),
  );
  const { sha, clean } = Object(commit);
  const { repository, branch, address, basePath, node } = Object(settings);
  const listFiles = (list: unknown, prefix: string) =>
    toObjectList(list).flatMap(({ name, keptFrom }) =>
      typeof name === "string" ? { name: prefix + name, isRetained: keptFrom !== undefined } : [],
    );
  const tree = clean ? "clean" : "with uncommitted changes";
  return {
    facts: {
      commit: toText(sha),
      tree: typeof clean === "boolean" ? tree : undefined,
      repository: toText(repository),
      branch: toText(branch),
      address: toText(address),
      basePath: toText(basePath),
      node: toText(node ?? toObjectList(tools).find(({ name }) => name === "node")?.["version"]),
    },
    sitePath: toText(Object(site).path),
    notRun: toObjectList(notRun).flatMap(({ id }) => toText(id) ?? []),
    unserved: new Set([unserved].flat()),
    records: [records].flat().flatMap((name) => toText(name) ?? []),
    files: [...listFiles(files, ""), ...listFiles(Object(site).files, "/")],
  };
}

/** Returns a sentence for each build that could not execute some of its runs. */
export function listUnavailable(
  published: BuildRecord,
  rebuild: {
    readonly record: BuildRecord;
    readonly recordedRuns: ReadonlySet<string>;
    readonly withheldRuns: ReadonlySet<string>;
  },
): string[] {
  const [theirs = [], skipped = []] = [published, rebuild.record].map(({ notRun }) =>
    notRun.filter((id) => !rebuild.recordedRuns.has(id)),
  );
  const withheld = skipped.filter((id) => rebuild.withheldRuns.has(id));
  const ours = skipped.filter((id) => !rebuild.withheldRuns.has(id));
  return [
    theirs.length > 0 && `The published build did not run ${formatNames(theirs)}.`,
    withheld.length > 0 &&
      `The rebuild did not run ${formatNames(withheld)}, whose inputs are withheld, and used the accepted outputs. Every file was still compared. Only someone who has those inputs can complete the audit.`,
    ours.length > 0 &&
      `The rebuild did not run ${formatNames(ours)}. Install the requirements that its ${executionName} names under "notRun", and build again.`,
  ].filter((sentence) => sentence !== false);
}

function toText(value: unknown): string | undefined {
  return typeof value === "string" ? value : undefined;
}
