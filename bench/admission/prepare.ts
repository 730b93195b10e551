import type { Source } from "yichus/postgres";
import { getTemplateFiles } from "../../solver/init/templates.ts";

/** Returns the Bosatsu program that `yichus init` writes for transfers. */
export function readTransferTemplate(): Source {
  const path = "transfer.bosatsu";
  return { path, text: getTemplateFiles("transfer").get(path) ?? "" };
}
