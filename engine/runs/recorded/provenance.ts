import os from "node:os";
import type { Run } from "@receipts/formats/engine/manifest.ts";
import { git } from "../../git/git.ts";
import { type Execution, withDigests, withPlainDigests } from "../execution/execution.ts";
import { withInstalledTools } from "../programs/tools.ts";
import { withSeal } from "./seal.ts";

type Recorded = NonNullable<Run["recorded"]>;

/** Returns the entry that accepting an execution on this machine would write. It names no host and no user. */
export function describeRecording(run: Run, execution: Execution): Run {
  const { network, historical, listings, upgradable } = run.recorded ?? {};
  const products = run.products.filter(({ name }) => execution.products.has(name));
  const measured = withPlainDigests(withDigests({ ...run, products }, execution), execution);
  return withSeal(withInstalledTools(measured), {
    ...(network && { network }),
    ...(historical && { historical }),
    ...(listings && { listings }),
    ...(upgradable && { upgradable }),
    date: execution.usage.startedOn.slice(0, "2026-01-31".length),
    ...findCommit(run),
    machine: {
      processor: os.cpus()[0]?.model.trim() || "unknown",
      cores: os.availableParallelism(),
      // A kernel's release can contain the name of whoever built it.
      system: `${os.type()} ${os.arch()}`,
    },
  });
}

/** Returns the checked-out commit, and whether it has the run's inputs as they are. Returns nothing without git. */
function findCommit({ materials }: Run): Pick<Recorded, "commit"> {
  try {
    const list = (...args: string[]) =>
      git(...args)
        .toString()
        .split("\0");
    const sha = git("rev-parse", "HEAD").toString().trim();
    const uncommitted = new Set([
      ...list("diff", "--name-only", "--relative", "-z", "HEAD"),
      ...list("ls-files", "--others", "--exclude-standard", "-z"),
    ]);
    return { commit: { sha, clean: !materials.some(({ name }) => uncommitted.has(name)) } };
  } catch {
    return {};
  }
}
