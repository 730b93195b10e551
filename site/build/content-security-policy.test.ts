import { expect, test } from "vitest";
import { insertPolicy } from "./content-security-policy.ts";

const head = '<html><head><meta charset="utf-8">';

// The digest of "alert(1)" that browsers print when they block it.
const alertDigest = "'sha256-bhHHL3z2vDgxUt0W3dWQOrprscmda2Y5pLsLg4GF+pI='";

test("allows an inline script by the digest of its exact text", () => {
  const page = insertPolicy(`${head}<script>alert(1)</script></head></html>`);
  expect(page).toContain(`script-src 'self' ${alertDigest};`);
});

test("inserts the policy before the scripts that it governs", () => {
  const page = insertPolicy(`${head}<script>alert(1)</script></head></html>`);
  expect(page.indexOf("content-security-policy")).toBeLessThan(page.indexOf("<script>"));
});

test("adds no digest for an external script", () => {
  expect(insertPolicy(`${head}<script type="module" src="/a.js"></script>`)).toContain(
    "script-src 'self';",
  );
});

test("lists identical scripts once, and sorts the digests", () => {
  const page = insertPolicy(`${head}<script>b</script><script>b</script><script>a</script>`);
  const scriptSources = /script-src ([^;]*);/.exec(page)?.[1]?.split(" ") ?? [];
  expect(scriptSources).toHaveLength(3);
  expect(scriptSources.slice(1)).toEqual(scriptSources.slice(1).sort());
});

test("contains no unsafe keyword, scheme source or wildcard", () => {
  const page = insertPolicy(head);
  for (const word of ["unsafe-inline", "unsafe-eval", "http:", "https:", "*"]) {
    expect(page).not.toContain(word);
  }
});

test("allows frames only on a page with a Rerun", () => {
  expect(insertPolicy(`${head}<code>&lt;Rerun run="a" /></code>`)).not.toContain("frame-src");
  expect(insertPolicy(`${head}<receipts-rerun class="a">`)).toContain("frame-src 'self';");
});

test("throws for a page without a charset meta tag", () => {
  expect(() => insertPolicy("<html><head></head></html>")).toThrow("charset");
});
