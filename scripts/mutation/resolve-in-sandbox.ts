import { realpathSync } from "node:fs";
import { registerHooks } from "node:module";
import { pathToFileURL } from "node:url";

// Stryker links the repository's node_modules into its sandbox, so a workspace package such as `@receipts/formats`
// resolves to the original sources, which have no mutants. This hook redirects those imports to the sandbox.

const sandbox = new URL("../../", import.meta.url).href;
const repository = new URL(".", pathToFileURL(realpathSync(new URL("node_modules", sandbox)))).href;

registerHooks({
  resolve(specifier, context, next) {
    const resolved = next(specifier, context);
    const { url } = resolved;
    const isOriginal =
      url.startsWith(repository) &&
      !url.startsWith(sandbox) &&
      !url.includes("/node_modules/", repository.length - 1);
    return isOriginal ? { ...resolved, url: sandbox + url.slice(repository.length) } : resolved;
  },
});
