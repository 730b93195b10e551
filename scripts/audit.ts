import { command } from "@receipts/command-line/command-table.ts";
import { CannotRunError } from "@receipts/command-line/context.ts";
import { audit } from "receipts/audit/index.ts";
import { auditEntry } from "receipts/command-line.ts";
import { createCertificateCheck } from "./audit/certificates.ts";
import { rebuildSite } from "./audit/rebuild.ts";
import { runAsScript } from "./common/run-command.ts";
import { runtimeProvider } from "./programs/provider.ts";
import { addPsqlToPath } from "./servers/psql-path.ts";

// The `npm run audit` script. It runs `receipts audit`, and also verifies the certificates inside this site's results
// and the signatures of its deploy workflow, and can rebuild the site to compare it.

/** The workflow that deploys and signs the site. Signature verification matches this path, so do not rename the file. */
const deployWorkflow = { workflow: ".github/workflows/deploy.yml", ref: "refs/heads/main" };

addPsqlToPath();
await runAsScript(
  command({
    ...auditEntry,
    description: `${auditEntry.description}, and verify the certificates inside its results`,
    flags: {
      ...auditEntry.flags,
      rebuild: {
        description:
          "build this checkout into build/rebuild with the site's settings, and compare every file with it",
      },
      repository: {
        valueName: "owner/name",
        description: "require a signature from this repository's deploy workflow",
      },
      bundle: {
        valueName: "file",
        description: "verify this signature bundle instead of the published ones",
        many: "repeated",
      },
      trustedRoot: {
        valueName: "file",
        description:
          "trust the output of `gh attestation trusted-root` instead of Sigstore's roots; works offline, and is required for a private repository",
      },
      json: { description: "print the report as JSON" },
    },
    run: async ({ place: copyLocation, repository, bundle: bundles, trustedRoot, ...options }) => {
      if (repository === undefined && bundles.length > 0) {
        throw new CannotRunError("--bundle needs --repository OWNER/NAME, to identify the signer.");
      }
      if (options.rebuild && options.against !== undefined) {
        throw new CannotRunError(
          "--rebuild and --against both provide the rebuild. Pass only one.",
        );
      }
      const signatures =
        repository === undefined
          ? undefined
          : { signer: { repository, ...deployWorkflow }, bundles, trustedRoot };
      return audit(copyLocation, {
        ...options,
        against: options.rebuild ? await rebuildSite(copyLocation) : options.against,
        signatures,
        checks: [createCertificateCheck(runtimeProvider)],
        annotate: true,
      });
    },
  }),
);
