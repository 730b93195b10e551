import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Adapter } from "../adapter.ts";
import { djangoAdapter } from "./django.ts";
import { type AdapterName, adapterNames } from "./names.ts";
import { nodeAdapter } from "./node.ts";
import { railsAdapter } from "./rails.ts";

export const adapters: Readonly<Record<AdapterName, Adapter>> = {
  django: djangoAdapter,
  rails: railsAdapter,
  node: nodeAdapter,
};

/** Returns what to do about a scan command that sent no request. */
export function getNoRequestAdvice(directory: string, chosen: AdapterName | undefined): string {
  if (chosen !== undefined) return adapters[chosen].advice;
  const advice =
    "Make it use that URL instead of a server of its own, or pass --port if its port is fixed.";
  const name = adapterNames.find((each) => existsSync(join(directory, adapters[each].projectFile)));
  if (name === undefined) return `${advice} For in-process tests, see --adapter.`;
  return `${advice} For ${adapters[name].supportedTests}, pass --adapter ${name}.`;
}
