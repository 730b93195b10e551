import { type Builders, decodeBuilders } from "@receipts/formats/engine/builders.ts";
import { type DeployDiff, deployDiffSchema } from "@receipts/formats/engine/deploy-diff.ts";
import { digestOf } from "./digests.ts";
import { repositoryText } from "./repository.ts";

/** Returns the changes since the previous deploy, or undefined if no build of this manifest has recorded them. */
export function sinceDeploy(): DeployDiff | undefined {
  const text = repositoryText("build/deploy/diff.json");
  if (text === undefined) return undefined;
  const diff = deployDiffSchema.parse(JSON.parse(text));
  return diff.after.sha256 === manifestDigest() ? diff : undefined;
}

/** Returns the machines that executed this manifest, starting with the one that built these pages. */
export function builders(): Builders["builders"] {
  const text = repositoryText("build/deploy/builders.json");
  if (text === undefined) return [];
  const read = decodeBuilders(text);
  return read.manifest.sha256 === manifestDigest() ? read.builders : [];
}

function manifestDigest(): string {
  return digestOf(repositoryText("deploy-manifest.json") ?? "");
}
