import type { Run } from "@receipts/formats/engine/manifest.ts";
import { sha256 } from "../../bytes.ts";
import { createLocalDigests } from "../../ownership/local-digests.ts";
import { isCredential } from "../../privacy/credentials.ts";
import { createFinding, type Finding } from "../comparison/finding.ts";
import type { Variable } from "../inputs/variables.ts";
import { hashEntry } from "./seal.ts";

// A committed digest would let others guess a secret, so only the machine that made a recording knows its secrets.

const known = createLocalDigests(".secrets");

/** Stores the digests of the caller's secrets as those of a recording. */
export function rememberSecrets(run: Run): void {
  for (const variable of listSecrets(run)) {
    const digest = hashCallerValue(variable);
    if (digest !== undefined) known.write(identify(run, variable), digest);
  }
}

/** Keeps the digests of a recording's secrets when its entry is rewritten. */
export function keepSecrets(former: Run, run: Run): void {
  for (const variable of listSecrets(former)) {
    const digest = findDigest(former, variable);
    if (digest !== undefined) known.write(identify(run, variable), digest);
  }
}

/** Returns a finding for each secret of the caller that is known to differ from that of a recording. */
export function findChangedSecrets(run: Run): readonly Finding[] {
  return listSecrets(run).flatMap((variable) => {
    const [recorded, current] = [findDigest(run, variable), hashCallerValue(variable)];
    if (recorded === undefined || current === undefined || recorded === current) return [];
    const name = `$${variable.name}`;
    return createFinding("changed-variable", "material", name, "differs from the accepted value");
  });
}

function listSecrets({ recorded, environment = [] }: Run): readonly Variable[] {
  return recorded ? environment.filter(isCredential) : [];
}

/** A manifest before version 8 has the digest itself. */
function findDigest(run: Run, variable: Variable): string | undefined {
  return variable.digest?.sha256 ?? known.read(identify(run, variable));
}

/** A workflow gives a secret that it lacks as empty text. */
function hashCallerValue({ name }: Variable): string | undefined {
  const value = process.env[name];
  return value ? sha256(Buffer.from(value)) : undefined;
}

function identify(run: Run, { name }: Variable): string {
  return JSON.stringify([run.id, run.recorded?.date, hashEntry(run), name]);
}
