import { registerHooks } from "node:module";

// Preloaded before the tests. Gives the ledger the prebuilt empty cluster that its bundles use, since initdb takes
// longer than most tests.

const clusterModule = new URL("../../scripts/programs/empty-cluster.ts", import.meta.url);
const source = `import { getEmptyClusterTar } from ${JSON.stringify(clusterModule)};
  let made;
  export const emptyCluster = () => (made ??= getEmptyClusterTar().then((tar) => new Blob([tar])));`;

registerHooks({
  load: (url, context, next) =>
    url.endsWith("/ledger/store/empty-cluster.ts")
      ? { format: "module", source, shortCircuit: true }
      : next(url, context),
});
