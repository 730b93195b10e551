import { readFile } from "node:fs/promises";
import { sha256Hex } from "@receipts/formats/text/digest.ts";
import { getErrorMessage } from "@receipts/formats/text/error-message.ts";
import { checksumFiles, provenanceType, type Subject } from "../attest/statements.ts";
import {
  getSignerIdentity,
  readTrustedRoots,
  type Signer,
  type VerifiedStatement,
  verifyBundle,
} from "../attest/verify-bundle.ts";
import { createProblem } from "./published-copy.ts";
import { readEach, readOrReport } from "./standalone/copy.ts";
import type { Problem, PublishedCopy, Signature } from "./standalone/index.ts";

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

type SignatureCheck = {
  readonly problems: readonly Problem[];
  readonly signatures: readonly Signature[];
};

/**
 * Verifies who published a copy. Each bundle must be signed by the deploying workflow and match the
 * files, and the provenance must cover all of `checksumFiles`.
 */
export async function checkSignatures(
  copy: PublishedCopy,
  options: SignatureOptions,
): Promise<SignatureCheck> {
  const roots = await loadTrustedRoots(options.trustedRoot);
  if (typeof roots === "string") {
    return { problems: [createProblem("could not check", "trusted root", roots)], signatures: [] };
  }
  const hasLocalBundles = options.bundles.length > 0;
  const allProblems: Problem[] = [];
  const statements: VerifiedStatement[] = [];
  let hasUnreadBundle = false;
  for (const name of hasLocalBundles ? options.bundles : publishedBundles) {
    const text = await readBundle(copy, name, hasLocalBundles);
    if (typeof text !== "string") {
      allProblems.push(text);
      hasUnreadBundle ||= text.kind === "could not check";
      continue;
    }
    const verified = verifyBundle(text, roots, options.signer);
    if (verified.ok) {
      statements.push(verified.statement);
      await readEach(verified.statement.subjects, async (subject) => {
        allProblems.push(...(await checkSubject(copy, name, subject)));
      });
    } else {
      const message = `${name} is not signed by ${getSignerIdentity(options.signer)}: ${verified.reason}.`;
      allProblems.push(createProblem("wrong signature", name, message));
    }
  }
  // A bundle that could not be read may sign the files that the others leave out.
  if (statements.length > 0 && !hasUnreadBundle) allProblems.push(...findUnsignedFiles(statements));
  return { problems: allProblems, signatures: statements.map(toSignature) };
}

function toSignature({ signer, commit, predicateType, subjects }: VerifiedStatement): Signature {
  return { signer, commit: commit ?? null, predicateType, files: subjects.length };
}

async function loadTrustedRoots(file: string | undefined) {
  try {
    if (file !== undefined) return readTrustedRoots(await readFile(file, "utf8"));
    const { getTrustedRoot } = await import("@sigstore/tuf");
    return [await getTrustedRoot()];
  } catch (error) {
    const reason = getErrorMessage(error);
    return `No signature was checked, because the trusted roots cannot be read: ${reason}. Pass a trusted-root file with --trusted-root.`;
  }
}

/** Returns the text of a bundle, from the user's file or from the copy, or the problem with reading it. */
async function readBundle(
  copy: PublishedCopy,
  name: string,
  isLocal: boolean,
): Promise<string | Problem> {
  const problems: Problem[] = [];
  const bytes = isLocal
    ? await readFile(name).catch(() => undefined)
    : await readOrReport(copy, name, { problems });
  if (bytes !== undefined) return new TextDecoder().decode(bytes);
  const message = `${name} is missing: the publisher cannot be verified.`;
  return problems[0] ?? createProblem("missing", name, message);
}

async function checkSubject(
  copy: PublishedCopy,
  bundle: string,
  { name, sha256 }: Subject,
): Promise<readonly Problem[]> {
  const problems: Problem[] = [];
  const bytes = await readOrReport(copy, name, { problems });
  if (problems.length > 0) return problems;
  if (bytes === undefined) {
    return [createProblem("missing", name, `${name} is signed in ${bundle}, but it is missing.`)];
  }
  const actual = await sha256Hex(bytes);
  if (actual === sha256) return [];
  const message = `${name} is not the file that was signed: sha256 expected ${sha256} in ${bundle}; found ${actual}.`;
  return [createProblem("changed", name, message)];
}

function findUnsignedFiles(statements: readonly VerifiedStatement[]): readonly Problem[] {
  const names = new Set(
    statements
      .filter(({ predicateType }) => predicateType === provenanceType)
      .flatMap(({ subjects }) => subjects.map(({ name }) => name)),
  );
  return checksumFiles
    .filter((name) => !names.has(name))
    .map((name) => {
      const message = `${name} is not signed: no verified statement of type ${provenanceType} names it.`;
      return createProblem("wrong signature", name, message);
    });
}
