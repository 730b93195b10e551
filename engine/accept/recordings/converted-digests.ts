import type { Run, RunOutput } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { listRunOutputs } from "../../paths/outputs.ts";
import { readCopy } from "../../runs/comparison/output-copies.ts";
import { applyKey, deriveKey, isBlank, readBlank } from "../../runs/inputs/digest-keys.ts";

// Only a real digest can show that a file of a recording has changed.

/** Replaces the blank digests for which this machine knows the real ones. The outputs are keyed with the `.env` files. */
export function withoutBlankDigests(run: Run): Run {
  const contents = new Map<string, Buffer>();
  const materials = run.materials.map((input) => {
    const bytes = isBlank(input.digest) ? readCopy(input.name) : undefined;
    if (!bytes || !input.digest) return input;
    contents.set(input.name, bytes);
    const digest = { sha256: readBlank(input.digest) ?? sha256(bytes) };
    return { ...input, digest, bytes: bytes.length };
  });
  const secrets = materials.filter(({ name, digest }) => contents.has(name) || isBlank(digest));
  const needsKey = listRunOutputs(run).some(({ digest }) => isBlank(digest));
  const id = needsKey ? deriveKey(secrets, contents) : undefined;
  if (id === undefined) return { ...run, materials };
  const convert = <Output extends Pick<RunOutput, "digest">>(output: Output): Output => {
    const plain = output.digest && isBlank(output.digest) && readBlank(output.digest);
    return plain ? { ...output, digest: applyKey(id, plain) } : output;
  };
  return {
    ...run,
    materials: materials.map((it) =>
      it.digest && secrets.includes(it) ? { ...it, digest: { ...it.digest, inKey: true } } : it,
    ),
    products: run.products.map(convert),
    byproducts: run.byproducts.map(convert),
  };
}

export function listBlankFiles(run: Run): readonly string[] {
  return [...run.materials, ...listRunOutputs(run)].flatMap(({ name, digest }) =>
    isBlank(digest) ? name : [],
  );
}
