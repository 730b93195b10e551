import { type Installation, notFoundMessage } from "@receipts/postgres/installations.ts";
import { type Requirements, Unavailable } from "receipts/runs/requirements.ts";
import { type Cluster, installations, makeCluster, startServer } from "./postgres.ts";

/**
 * Opens requirements: servers start from copies of one empty cluster, which is made when asked for. With
 * `fromKept` it is the one that a checkout keeps from run to run.
 */
export function openRequirements(
  find: typeof installations = installations,
  { fromKept = false }: { readonly fromKept?: boolean } = {},
): Requirements {
  let made: { readonly installation: Installation; readonly cluster?: Cluster } | undefined;
  const cluster = async () => {
    const [installation] = await find();
    if (installation === undefined) throw new Unavailable(notFoundMessage());
    // Nothing is awaited from here on, so that two runs do not both make one.
    made ??= fromKept ? { installation } : { installation, cluster: makeCluster(installation) };
    return made;
  };
  return {
    async provide({ requires }, work) {
      const unknown = requires.find((name) => name !== "postgres");
      if (unknown !== undefined) throw new Unavailable(`nothing here provides ${unknown}`);
      if (requires.length === 0) return work({});
      const { installation, ...options } = await cluster();
      const server = await startServer(installation, options);
      try {
        return await work({
          PGHOST: server.folder,
          PGUSER: "postgres",
          PGDATABASE: "postgres",
        });
      } finally {
        await server.stop();
      }
    },
    close: () => made?.cluster?.remove(),
  };
}
