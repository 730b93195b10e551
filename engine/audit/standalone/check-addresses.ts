import { sha256Hex } from "@receipts/formats/text/digest.ts";
import type { Claims } from "./claims.ts";
import { type PublishedCopy, readEach, readOrReport } from "./copy.ts";
import { formatNames } from "./names.ts";
import { type AuditReport, addProblem } from "./report.ts";

/** A host of single-page applications answers this address, like any unknown one, with a fallback page. */
export const unknownAddress = "receipts-audit-no-such-page";

/** An error page has no address of its own. */
export const errorPage = /(?:^|\/)404\.html$/;

/** Pages embed the frame of `Rerun` under the name of its file, which the audit has already checked. */
const rerunFrame = /(?:^|\/)rerun-frame-[\da-f]{8}\.html$/;

/**
 * Compares each intact page with the response at the address that readers open, such as `a/` for `a/index.html` and `a`
 * for `a.html`. A cache or a rewrite rule can serve other content there. If the host serves no such page there, the
 * report names the address, because many hosts serve a page only under the name of its file.
 */
export async function checkPageAddresses(
  copy: PublishedCopy,
  pages: readonly string[],
  claims: Claims,
  report: AuditReport,
): Promise<void> {
  if (copy.readPage === undefined) return;
  const addresses = { read: copy.readPage };
  const readAddress = async (address: string, target: Pick<AuditReport, "problems">) => {
    const response = await readOrReport(addresses, address, target);
    return response && { ...response, digest: response.bytes && (await sha256Hex(response.bytes)) };
  };
  const reported = new Set(report.problems.map(({ name }) => name));
  const skipped = new Map<string, string[]>();
  const skip = (address: string, obstacle: string) => {
    const group = skipped.get(obstacle) ?? [];
    skipped.set(obstacle, group);
    group.push(address || "/");
  };
  let fallback: ReturnType<typeof readAddress> | undefined;
  await readEach(
    pages.filter((name) => !reported.has(name) && !errorPage.test(name) && !rerunFrame.test(name)),
    async (name) => {
      const address = name.replace(/(?<=^|\/)index\.html$|\.html$/, "");
      const isTaken =
        claims.has(address) || (address !== "" && claims.has(`${address}/index.html`));
      if (isTaken) return;
      const response = await readAddress(address, report);
      if (response === undefined) return;
      const { digest, obstacle } = response;
      if (digest !== undefined && claims.get(name)?.some(({ sha256 }) => sha256 === digest)) return;
      if (obstacle !== undefined) return skip(address, obstacle);
      fallback ??= readAddress(unknownAddress, { problems: [] });
      const unknown = await fallback;
      if (!/^\/?$/.test(address) && !unknown?.obstacle && digest === unknown?.digest)
        return skip(address, "serves its fallback page");
      const message = `${name} is intact, but the host serves another page at its address ${address || "/"}. Clear the host's cache, or check its rewrite rules.`;
      addProblem(report, "changed", name, message);
    },
  );
  for (const obstacle of [...skipped.keys()].sort()) {
    const sentence = `The addresses of intact pages at which the host ${obstacle}: ${formatNames(skipped.get(obstacle) ?? [])}. If readers use these addresses, check the host's rules.`;
    report.notChecked.push({ gap: "addresses", sentence });
  }
}
