import type { Run } from "@receipts/formats/engine/manifest.ts";
import { expect, test } from "vitest";
import { describePublishedTools } from "./published-tools.ts";
import type { PublishedCopy } from "./standalone/index.ts";

const read = async () => new TextEncoder().encode(`${"0".repeat(64)}  tools/yichus.tgz\n`);

function describeRun(address: string, ...command: Run["command"]) {
  const top: PublishedCopy = { address, read };
  const run: Run = {
    ...{ id: "orders", title: { en: "Orders" }, directory: ".", command, exitCode: 0 },
    ...{ materials: [], products: [], byproducts: [], requires: [], pages: [] },
  };
  return describePublishedTools({ ...top, site: { top, path: "receipts" } }, run);
}

test.for([
  ["https://example.org/blog/", "https://example.org/blog/receipts/tools/yichus.tgz"],
  ["/srv/my blog", "file:///srv/my%20blog/receipts/tools/yichus.tgz"],
] as const)(
  "a skipped run of the copy at %s gets the commands that install its published tool",
  async ([address, url]) => {
    expect((await describeRun(address, "yichus", "admit"))?.reason.replaceAll("'", "")).toContain(
      `curl -fL --create-dirs -o tools/yichus.tgz ${url} && npm install --global --prefix tools ./tools/yichus.tgz && export PATH=`,
    );
  },
);

test.for(["evenly", "node"])(
  "a skipped run of %s, which the copy has no archive of, gets no commands",
  async (program) => {
    expect(await describeRun("https://example.org/", program)).toBeUndefined();
  },
);
