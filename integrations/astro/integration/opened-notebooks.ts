import type { Preview } from "receipts";
import type { Connect } from "vite";
import { setDeferredNotebooks } from "./outdated-runs.ts";

type Previews = {
  readonly getLast: () => Preview | undefined;
  /** Resolves when a preview has checked the notebooks that are opened by now. */
  readonly checkOpened: () => Promise<void>;
};

/**
 * Follows which notebooks the pages need. The returned middleware waits for one before it serves its files, and prepares
 * the next save of the notebook whose page it has served.
 */
export function trackOpenedNotebooks({ getLast, checkOpened }: Previews): {
  readonly list: () => readonly string[];
  readonly middleware: Connect.NextHandleFunction;
} {
  const opened = new Set<string>();
  const shown = new Set<string>();
  let hasPrepared = false;
  const listDeferred = () => getLast()?.deferred ?? new Set<string>();
  const check = (ids: readonly string[]) => {
    for (const id of ids) opened.add(id);
    return checkOpened();
  };
  setDeferredNotebooks({ list: listDeferred, check, onShown: (id) => shown.add(id) });
  return {
    list: () => [...opened],
    middleware: async (request, response, next) => {
      // After a save, every open tab reloads, and none must displace the saved notebook.
      const isReload = request.headers["cache-control"] !== undefined;
      response.once("finish", () => {
        const [id, ...others] = shown;
        shown.clear();
        if (id === undefined || others.length > 0 || (isReload && hasPrepared)) return;
        hasPrepared = true;
        getLast()?.prepare?.(id);
      });
      const owners = [...listDeferred()].filter((id) => request.url?.includes(`/artifacts/${id}/`));
      if (owners.length > 0) await check(owners);
      next();
    },
  };
}
