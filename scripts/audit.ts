import { command } from "@receipts/command-line/table.ts";
import { CannotRun } from "@receipts/command-line/world.ts";
import { audit } from "receipts/audit/index.ts";
import { auditEntry } from "receipts/command-line.ts";
import { certificateCheck } from "./audit/certificates.ts";
import { provided } from "./programs/provided.ts";
import { runAsScript } from "./run-command.ts";

// `receipts audit`, with this site's certificates and signatures.

/** The workflow that deploys and signs. Verifiers match this path, so do not rename it. */
const deployer = { workflow: ".github/workflows/deploy.yml", ref: "refs/heads/main" };

await runAsScript(
  command({
    ...auditEntry,
    about: `${auditEntry.about}, and verify the certificates inside its results`,
    flags: {
      ...auditEntry.flags,
      repository: {
        takes: "owner/name",
        about: "require a signature from this repository's deploy workflow",
      },
      bundle: {
        takes: "file",
        about: "verify this signature bundle instead of the published ones",
        many: "repeated",
      },
      trustedRoot: {
        takes: "file",
        about:
          "trust the output of `gh attestation trusted-root` instead of Sigstore's roots; works offline, and is required for a private repository",
      },
      wait: {
        takes: "minutes",
        about: "after a deploy, bypass caches and retry until the copy is clean",
        whole: [0, 999_999_999],
      },
      json: { about: "print the report as JSON" },
    },
    run: ({ place, repository, bundle: bundles, trustedRoot, ...options }) => {
      if (repository === undefined && bundles.length > 0) {
        throw new CannotRun("--bundle needs --repository OWNER/NAME, to identify the signer.");
      }
      const signatures =
        repository === undefined
          ? undefined
          : { signer: { repository, ...deployer }, bundles, trustedRoot };
      return audit(place, {
        ...options,
        signatures,
        checks: [certificateCheck(provided)],
        annotate: true,
      });
    },
  }),
);
