import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { formatRootAddressWarning } from "./root-addresses.ts";

test.for([
  ["/notes/", '<img src="/my%20desk.svg?v=1">', "/my desk.svg"],
  ["/notes/", '<img srcset="a.svg 1x, /my%20desk.svg 2x">', "/my desk.svg"],
  ["/notes/", "<a href=/posts/primes#top>", "/posts/primes"],
  ["/posts/", '<a href="/posts/primes/">', "/posts/primes/"],
  ["/posts/", '<a href="/posts/posts/primes/"><a href="/posts/">', undefined],
  ["/notes/", '<a href="/other/"><a href="//posts/primes/">href="/posts/primes/"', undefined],
  ["/", '<a href="/posts/primes/">', undefined],
] as const)("below %s, the warning about %s names %s", ([base, html, address]) => {
  const directory = mkdtempSync(path.join(tmpdir(), "root-addresses-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  mkdirSync(path.join(directory, "posts/primes"), { recursive: true });
  const files = { "index.html": html, "my desk.svg": "", "posts/primes/index.html": "" };
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(directory, name), text);
  const warning = formatRootAddressWarning(directory, { base, path: "receipts" });
  expect(warning?.split("\n").slice(1)).toEqual(address && [`  ${address} in index.html`]);
});
