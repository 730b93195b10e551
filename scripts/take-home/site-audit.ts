import { existsSync } from "node:fs";
import path from "node:path";
import { command } from "@receipts/command-line/command-table.ts";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { runInShell } from "@receipts/command-line/run-in-shell.ts";
import { downloadablePrograms, siteAuditPrograms } from "@receipts/formats/site/downloads.ts";
import { audit } from "receipts/audit/index.ts";
import { auditEntry, receipts } from "receipts/command-line.ts";
import type { RunProvider } from "receipts/runs/programs/index.ts";
import { createCertificateCheck } from "../audit/certificates.ts";
import { listInstallations } from "../servers/postgres.ts";
import { addPsqlToPath } from "../servers/psql-path.ts";
import { openRequirements } from "../servers/requirements.ts";

// The program in `archives/site-audit.tgz`. It runs `receipts audit` with this site's programs and servers, and needs
// no clone of the repository. npx installs the yichus and evenly packages next to this package.

const packageRoot = path.dirname(import.meta.dirname);
const packageDirectories = new Map([
  ...siteAuditPrograms.map((name) => [name, packageRoot] as const),
  ...downloadablePrograms.map((name) => [name, path.join(packageRoot, "..", name)] as const),
]);

const provider: RunProvider = {
  async programs(names) {
    const requestedPackages = [...packageDirectories].filter(([name]) => names.has(name));
    return new Map(
      requestedPackages.map(([name, directory]) => {
        const module = getEntryPoint(name, directory);
        return [name, { program: { kind: "node", module, reads: [directory] }, identity: name }];
      }),
    );
  },
  requirements: () =>
    openRequirements(listInstallations, { modules: path.join(packageRoot, "packages") }),
};

const siteAudit = command({
  ...auditEntry,
  description: `${auditEntry.description}, and verify the certificates inside its results`,
  flags: { ...auditEntry.flags, json: { description: "print the report as JSON" } },
  run: ({ place: location, ...options }) => {
    for (const [name, directory] of packageDirectories) {
      if (existsSync(getEntryPoint(name, directory))) continue;
      throw new CannotRunError(
        `${name} is not installed beside site-audit. Use the whole command on the site's audit page.`,
      );
    }
    addPsqlToPath();
    return audit(location, { ...options, provider, checks: [createCertificateCheck(provider)] });
  },
});

await runInShell({ ...siteAudit, name: "site-audit", version: receipts.version }, {});

function getEntryPoint(program: string, directory: string): string {
  return path.join(directory, "bin", `${program}.mjs`);
}
