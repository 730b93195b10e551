import type { Run } from "@receipts/formats/engine/manifest.ts";
import type { ResultCheck } from "receipts/audit/index.ts";
import { artifactName, problem, readPublished, writeInto } from "receipts/audit/index.ts";
import type { Problem, PublishedCopy } from "receipts/audit/standalone/index.ts";
import { execute, plainSurroundings } from "receipts/runs/index.ts";
import type { Program } from "receipts/runs/starting/index.ts";
import { type Provided, programsOf } from "receipts/runs/starting/index.ts";

/** The schemas of documents that carry a certificate. */
const certified: readonly unknown[] = ["yichus.admission/1", "yichus.admission/2"];

/** Checks the certificates in a copy with `yichus verify-certificate`, which is bundled when first needed. */
export function certificateCheck(provided: Provided): ResultCheck {
  let programs: ReturnType<typeof programsOf> | undefined;
  return {
    gap: "certificates",
    async check(place, run, folder) {
      if (!run.products.some(({ schema }) => certified.includes(schema))) return [];
      const verifier = verification("");
      programs ??= programsOf([verifier], provided);
      return verifyCertificates(place, run, { program: (await programs).of(verifier), folder });
    },
  };
}

/** Checks each certificate of a run as it lies in the copy; returns those that do not hold. */
async function verifyCertificates(
  place: PublishedCopy,
  run: Run,
  { program, folder }: { readonly program: Program; readonly folder: string },
): Promise<readonly Problem[]> {
  const problems: Problem[] = [];
  for (const { name, schema, digest } of run.products) {
    if (!certified.includes(schema)) continue;
    const artifact = artifactName(run, name);
    const bytes = await readPublished(place, artifact, digest);
    if (bytes === undefined) {
      const sentence = `${artifact} cannot be read, so its certificate was not checked.`;
      problems.push(problem("could not check", artifact, sentence));
      continue;
    }
    await writeInto(folder, name, bytes);
    const { exitCode, stdout, stderr } = await execute(verification(name), program, {
      ...plainSurroundings,
      materialsFolder: folder,
    });
    if (exitCode === 0) continue;
    const said = `${stdout}${stderr}`.trim();
    const sentence = `${artifact} has an invalid certificate:\n${said}`;
    problems.push(problem("wrong certificate", artifact, sentence));
  }
  return problems;
}

function verification(name: string): Run {
  return {
    id: "audit/certificate",
    title: { en: "Certificate", ja: "証明" },
    directory: "audit",
    command: ["yichus", "verify-certificate", `../${name}`],
    exitCode: 0,
    materials: [{ name }],
    products: [],
    byproducts: [{ name: "stdout" }, { name: "stderr" }],
    requires: [],
    pages: [],
  };
}
