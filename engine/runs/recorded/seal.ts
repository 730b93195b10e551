import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";

// An execution shows that a run's command, inputs and outputs belong together. For a recorded run, the seal does.

/** Returns the run as a recorded one, whose present command and digests belong together. */
export function withSeal(run: Run, recorded: NonNullable<Run["recorded"]>): Run {
  return { ...run, recorded: { ...recorded, seal: { sha256: hashEntry({ ...run, recorded }) } } };
}

export function isSealed(run: Run): boolean {
  return run.recorded?.seal?.sha256 === hashEntry(run);
}

/** Returns the digest of the fields that decide a result. It leaves out titles, pages and `publish` settings. */
export function hashEntry(run: Run): string {
  const { directory, command, exitCode, environment = [], normalize = [], recorded } = run;
  const files = [run.materials, run.products, run.byproducts].map((list) =>
    list.map(({ name, digest }) => `${name.normalize()} ${digest?.sha256}`).sort(),
  );
  const variables = environment.map(({ name, value, digest }) => [name, value, digest?.sha256]);
  const parts = [directory, command, exitCode, variables, normalize, files, recorded?.network];
  const listings = (recorded?.listings ?? []).map((it) => [it.directory, it.entries, it.ignored]);
  const upgradable = (recorded?.upgradable ?? []).map(({ name, rest }) => [name, rest]);
  return sha256(Buffer.from(JSON.stringify([...parts, ...listings, ...upgradable]).normalize()));
}
