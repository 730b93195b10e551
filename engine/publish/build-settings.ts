import { type BuildSettings, decodeExecution } from "@receipts/formats/engine/execution.ts";
import { parseBranch, parseRepositoryUrl } from "@receipts/formats/site/repository-url.ts";
import { readInside } from "../ownership/files.ts";
import { describeNode } from "../runs/programs/runtime.ts";

/** The location that a site was built for. */
export type SiteLocation = Pick<BuildSettings, "address" | "basePath">;

/**
 * Returns the settings of this build. Without a location, that of the copy in `directory` is kept, because
 * publishing again does not render the pages again.
 */
export function describeSettings(directory: string, location?: SiteLocation): BuildSettings {
  return {
    repository: parseRepositoryUrl(process.env) ?? null,
    branch: parseBranch(process.env["GITHUB_REF"]) ?? null,
    ...(location ?? readLocation(directory)),
    node: describeNode(),
  };
}

function readLocation(directory: string): SiteLocation {
  try {
    const { settings } = decodeExecution(String(readInside(directory, "execution.json")));
    return { address: settings?.address ?? null, basePath: settings?.basePath ?? null };
  } catch {
    // There is no earlier copy, or it is damaged and will be replaced.
    return { address: null, basePath: null };
  }
}
