import { readFile } from "node:fs/promises";
import { pinningFiles, provenanceType, type Subject } from "../attest/statements.ts";
import {
  identityOf,
  readTrustedRoots,
  type Signer,
  type Vouched,
  verifyBundle,
} from "../attest/verify-bundle.ts";
import { problem } from "./published-copy.ts";
import { readEach, readOrReport } from "./standalone/copy.ts";
import { type Problem, type PublishedCopy, type Signature, sha256Of } from "./standalone/index.ts";

/** Where a deploy leaves the bundles of its signatures, one a statement. */
const publishedBundles = [
  "attestations/provenance.sigstore.json",
  "attestations/test-result.sigstore.json",
] as const;

export type SignatureOptions = {
  readonly signer: Signer;
  /** Paths of bundles to verify. When empty, the copy's own bundles are verified. */
  readonly bundles: readonly string[];
  /** A file of trusted roots. Without one, Sigstore's roots are fetched from the network. */
  readonly trustedRoot: string | undefined;
};

type Checked = { readonly found: readonly Problem[]; readonly signatures: readonly Signature[] };

/**
 * Verifies who published a copy. Each bundle must be signed by the deploying workflow and match the
 * files, and the provenance must cover all of `pinningFiles`.
 */
export async function checkSignatures(
  place: PublishedCopy,
  options: SignatureOptions,
): Promise<Checked> {
  const roots = await trustedRoots(options.trustedRoot);
  if (typeof roots === "string") {
    return { found: [problem("could not check", "trusted root", roots)], signatures: [] };
  }
  const own = options.bundles.length > 0;
  const found: Problem[] = [];
  const vouched: Vouched[] = [];
  let hasUnreadBundle = false;
  for (const name of own ? options.bundles : publishedBundles) {
    const text = await readBundle(place, name, own);
    if (typeof text !== "string") {
      found.push(text);
      hasUnreadBundle ||= text.kind === "could not check";
      continue;
    }
    const verified = verifyBundle(text, roots, options.signer);
    if (verified.ok) {
      vouched.push(verified.vouched);
      await readEach(verified.vouched.subjects, async (subject) => {
        found.push(...(await checkSubject(place, name, subject)));
      });
    } else {
      const sentence = `${name} is not signed by ${identityOf(options.signer)}: ${verified.reason}.`;
      found.push(problem("wrong signature", name, sentence));
    }
  }
  // A bundle that could not be read may sign the files that the others leave out.
  if (vouched.length > 0 && !hasUnreadBundle) found.push(...unvouched(vouched));
  return { found, signatures: vouched.map(signatureOf) };
}

function signatureOf({ signer, commit, predicateType, subjects }: Vouched): Signature {
  return { signer, commit: commit ?? null, predicateType, files: subjects.length };
}

async function trustedRoots(file: string | undefined) {
  try {
    if (file !== undefined) return readTrustedRoots(await readFile(file, "utf8"));
    const { getTrustedRoot } = await import("@sigstore/tuf");
    return [await getTrustedRoot()];
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    return `No signature was checked, because the trusted roots cannot be read: ${why}. Pass a trusted-root file with --trusted-root.`;
  }
}

/** Returns the text of a bundle, from the user's file or from the copy, or the problem with reading it. */
async function readBundle(
  place: PublishedCopy,
  name: string,
  isLocal: boolean,
): Promise<string | Problem> {
  const problems: Problem[] = [];
  const bytes = isLocal
    ? await readFile(name).catch(() => undefined)
    : await readOrReport(place, name, { problems });
  if (bytes !== undefined) return new TextDecoder().decode(bytes);
  const sentence = `${name} is missing: the publisher cannot be verified.`;
  return problems[0] ?? problem("missing", name, sentence);
}

async function checkSubject(
  place: PublishedCopy,
  bundle: string,
  { name, sha256 }: Subject,
): Promise<readonly Problem[]> {
  const problems: Problem[] = [];
  const bytes = await readOrReport(place, name, { problems });
  if (problems.length > 0) return problems;
  if (bytes === undefined) {
    return [problem("missing", name, `${name} is signed in ${bundle}, but it is missing.`)];
  }
  const actual = await sha256Of(bytes);
  if (actual === sha256) return [];
  const sentence = `${name} is not the file that was signed: sha256 expected ${sha256} in ${bundle}; found ${actual}.`;
  return [problem("changed", name, sentence)];
}

function unvouched(vouched: readonly Vouched[]): readonly Problem[] {
  const names = new Set(
    vouched
      .filter(({ predicateType }) => predicateType === provenanceType)
      .flatMap(({ subjects }) => subjects.map(({ name }) => name)),
  );
  return pinningFiles
    .filter((name) => !names.has(name))
    .map((name) => {
      const sentence = `${name} is not signed: no verified statement of type ${provenanceType} names it.`;
      return problem("wrong signature", name, sentence);
    });
}
