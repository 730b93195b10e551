import { type Builders, decodeBuilders } from "@receipts/formats/builders.ts";
import { type DeployDiff, deployDiffSchema } from "@receipts/formats/deploy-diff.ts";
import { sha256OfText } from "@receipts/formats/digest.ts";
import { repositoryText } from "./repository.ts";

/** Returns the changes since the previous deploy, or undefined if no build of this manifest has recorded them. */
export async function sinceDeploy(): Promise<DeployDiff | undefined> {
  const text = repositoryText("build/deploy/diff.json");
  if (text === undefined) return undefined;
  const diff = deployDiffSchema.parse(JSON.parse(text));
  return diff.after.sha256 === (await manifestDigest()) ? diff : undefined;
}

/** Returns the machines that executed this manifest, starting with the one that built these pages. */
export async function builders(): Promise<Builders["builders"]> {
  const text = repositoryText("build/deploy/builders.json");
  if (text === undefined) return [];
  const read = decodeBuilders(text);
  return read.manifest.sha256 === (await manifestDigest()) ? read.builders : [];
}

function manifestDigest(): Promise<string> {
  return sha256OfText(repositoryText("deploy-manifest.json") ?? "");
}
