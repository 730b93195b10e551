import { type BuildersReport, decodeBuilders } from "@receipts/formats/engine/builders.ts";
import { type DeployDiff, deployDiffSchema } from "@receipts/formats/engine/deploy-diff.ts";
import { computeDigest } from "./digests.ts";
import { readRepositoryFile } from "./repository.ts";

/**
 * Returns the changes since the previous deploy. Returns undefined if the recorded diff is missing or belongs to a
 * different manifest.
 */
export function loadDeployDiff(): DeployDiff | undefined {
  const text = readRepositoryFile("build/deploy/diff.json");
  if (text === undefined) return undefined;
  const diff = deployDiffSchema.parse(JSON.parse(text));
  return diff.after.sha256 === getManifestDigest() ? diff : undefined;
}

/** Returns the machines that executed the runs of the current manifest, starting with the one that built these pages. */
export function loadBuilders(): BuildersReport["builders"] {
  const text = readRepositoryFile("build/deploy/builders.json");
  if (text === undefined) return [];
  const recorded = decodeBuilders(text);
  return recorded.manifest.sha256 === getManifestDigest() ? recorded.builders : [];
}

function getManifestDigest(): string {
  return computeDigest(readRepositoryFile("deploy-manifest.json") ?? "");
}
