import { complain, say } from "@receipts/command-line/terminal.ts";
import { auditFurther, type TrustedDigests } from "receipts/audit/audit-further.ts";
import { reportAudit, uncachedPlace, waitForClean } from "receipts/audit/live.ts";
import { auditText, placeOf, trustedDigests } from "receipts/audit/standalone/index.ts";
import { readArguments } from "./arguments.ts";
import { certificateCheck } from "./audit/certificates.ts";
import { provided } from "./programs/provided.ts";

/** The workflow that deploys and signs. Verifiers match this path, so do not rename it. */
const deployer = { workflow: ".github/workflows/deploy.yml", ref: "refs/heads/main" };

const usage = `npm run audit -- FOLDER|ADDRESS [--rerun] [--repository OWNER/NAME] [--json]

Audits a published copy of the site: every file against the manifest and the checksum list, and the
certificates inside the results with \`yichus verify-certificate\`. What was not checked is said.

  --rerun             run every row again with this checkout's programs, over the sources that the
                      copy publishes, and compare with the results that the copy publishes
  --manifest SHA256   the digest that the copy's deploy-manifest.json must have; it holds no page
  --execution SHA256  the digest that the copy's execution.json must have; it holds every file
  --repository OWNER/NAME
                      the repository whose deploy workflow must have signed the copy
  --bundle FILE       a signature to verify in place of those that the copy publishes; repeatable
  --trusted-root FILE what to trust in place of what Sigstore publishes, as it is printed by
                      gh attestation trusted-root: then no network is needed. A private repository's
                      signatures need it
  --wait MINUTES      after a deploy: past every cache, again and again until the copy is clean
  --json              the findings as JSON

Exit status: 0 clean; 1 something was found; 2 it could not be audited, or not wholly.`;

const { values, positionals } = readArguments("audit", {
  allowPositionals: true,
  options: {
    rerun: { type: "boolean", default: false },
    manifest: { type: "string" },
    execution: { type: "string" },
    repository: { type: "string" },
    bundle: { type: "string", multiple: true, default: [] },
    "trusted-root": { type: "string" },
    wait: { type: "string" },
    json: { type: "boolean", default: false },
    help: { type: "boolean", short: "h", default: false },
  },
});
const [typed] = positionals;
const digests = trustedDigests(values);

if (values.help) {
  say(usage);
} else if (typed === undefined || positionals.length > 1) {
  complain(usage);
  process.exitCode = 2;
} else if (values.repository === undefined && values.bundle.length > 0) {
  complain("audit: --bundle needs --repository OWNER/NAME: whose signature should it be?");
  process.exitCode = 2;
} else if (values.wait !== undefined && !/^https?:.*\n\d+$/.test(`${typed}\n${values.wait}`)) {
  complain("audit: --wait takes whole minutes, and an address to ask.");
  process.exitCode = 2;
} else if (typeof digests === "string") {
  complain(`audit: ${digests}`);
  process.exitCode = 2;
} else {
  process.exitCode = await auditPlace(typed, digests);
}

async function auditPlace(typed: string, trusted: TrustedDigests): Promise<number> {
  const started = Date.now();
  const once = async (attempt: number) => {
    const isLive = values.wait !== undefined;
    const stamp = `${started}-${attempt}`;
    return auditFurther(isLive ? uncachedPlace(typed, stamp) : await placeOf(typed), {
      provided,
      checks: [certificateCheck(provided)],
      rerun: values.rerun,
      digests: trusted,
      signatures: signatureOptions(),
      tell: complain,
    });
  };
  const report = await waitForClean(once, { minutes: Number(values.wait ?? 0), tell: complain });
  process.stdout.write(values.json ? `${JSON.stringify(report, null, 2)}\n` : auditText(report));
  await reportAudit(report);
  return report.status;
}

function signatureOptions() {
  const { repository, bundle, "trusted-root": trustedRoot } = values;
  if (repository === undefined) return undefined;
  return { signer: { repository, ...deployer }, bundles: bundle, trustedRoot };
}
