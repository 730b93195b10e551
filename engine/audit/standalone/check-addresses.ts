import { sha256Of } from "./bytes.ts";
import type { Claims } from "./claims.ts";
import { type PublishedCopy, readEach, readOrReport } from "./copy.ts";
import { type AuditReport, addProblem } from "./report.ts";

/** A host of single-page applications answers this address, like any unknown one, with a fallback page. */
const unknownAddress = "receipts-audit-no-such-page";

/** An error page has no address of its own. */
const errorPage = /(?:^|\/)404\.html$/;

/**
 * Compares each intact page with the response at the address that readers open, such as `a/` for `a/index.html` and `a`
 * for `a.html`. A cache or a rewrite rule can serve other content there.
 */
export async function checkPageAddresses(
  copy: PublishedCopy,
  pages: readonly string[],
  claims: Claims,
  report: AuditReport,
): Promise<void> {
  if (copy.readPage === undefined) return;
  const addresses = { ...copy, read: copy.readPage };
  const readDigest = async (address: string, target: Pick<AuditReport, "problems">) => {
    const bytes = await readOrReport(addresses, address, target);
    return bytes && sha256Of(bytes);
  };
  const reported = new Set(report.problems.map(({ name }) => name));
  let fallback: Promise<string | undefined> | undefined;
  await readEach(
    pages.filter((name) => !reported.has(name) && !errorPage.test(name)),
    async (name) => {
      const address = name.replace(/(?<=^|\/)index\.html$|\.html$/, "");
      const isTaken =
        claims.has(address) || (address !== "" && claims.has(`${address}/index.html`));
      if (isTaken) return;
      const digest = await readDigest(address, report);
      if (digest === undefined || claims.get(name)?.some(({ sha256 }) => sha256 === digest)) return;
      fallback ??= readDigest(unknownAddress, { problems: [] });
      if (!/^\/?$/.test(address) && digest === (await fallback)) return;
      const message = `${name} is intact, but the host serves another page at its address ${address || "/"}. Clear the host's cache, or check its rewrite rules.`;
      addProblem(report, "changed", name, message);
    },
  );
}
