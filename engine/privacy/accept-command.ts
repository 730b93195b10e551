import path from "node:path";
import { quoteArgument } from "@receipts/formats/text/quote-argument.ts";
import { inRoot } from "../project.ts";

/** Returns the command that accepts a run. `file` is a path in the project, and the value of `flag`. */
export function formatAcceptCommand(id: string, flag?: string, file?: string): string {
  const typed =
    file === undefined ? [] : path.relative(process.cwd(), inRoot(file)).replace(/^-/, "./-");
  return `npx --no -- receipts accept ${[id, flag ?? [], typed].flat().map(quoteArgument).join(" ")}`;
}
