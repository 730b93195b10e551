import { tmpdir } from "node:os";
import path from "node:path";
import { createTemporaryDirectory } from "@receipts/disk/cleanup-on-exit.ts";
import { expect, test } from "vitest";
import { loadAcceptedExecution } from "../../tests/support/accepted-execution.ts";
import type { Execution } from "./execution/execution.ts";
import { readManifest } from "./manifest/manifest-file.ts";
import { joinShards, saveShard } from "./shards.ts";

test("a single shard is joined from the directory into which it was unpacked", async () => {
  const directory = createTemporaryDirectory(path.join(tmpdir(), "receipts-shard-"));
  const { manifest } = await readManifest();
  const executions = new Map<string, Execution>();
  for (const run of manifest.runs) executions.set(run.id, await loadAcceptedExecution(run));
  await saveShard(directory, { executions, before: manifest });
  const { comparisons } = await joinShards(directory, () => undefined);
  expect(comparisons.map(({ verdict }) => verdict)).toEqual(
    manifest.runs.map(({ recorded }) => (recorded ? "recorded" : "good")),
  );
});
