import { expect, test } from "vitest";
import { pickRegistryEnv } from "./registry-env.ts";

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
])("the variable %s is passed to workflow steps: %s", (name, isPassed) => {
  expect(pickRegistryEnv({ [name]: "x" })).toEqual(isPassed ? { [name]: "x" } : {});
});
