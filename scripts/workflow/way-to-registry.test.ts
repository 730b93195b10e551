import { expect, test } from "vitest";
import { wayToRegistry } from "./way-to-registry.ts";

test.each([
  ["NODE_EXTRA_CA_CERTS", true],
  ["SSL_CERT_FILE", true],
  ["HTTPS_PROXY", true],
  ["no_proxy", true],
  ["npm_config_registry", true],
  ["npm_config_cache", false],
  ["NODE_OPTIONS", false],
  ["GITHUB_TOKEN", false],
  ["RECEIPTS_BASE", false],
])("a step is given %s: %s", (name, isGiven) => {
  expect(wayToRegistry({ [name]: "x" })).toEqual(isGiven ? { [name]: "x" } : {});
});
