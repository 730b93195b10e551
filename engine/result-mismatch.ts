import { escapeWorkflowCommands } from "./workflow-commands.ts";

/** A result differs from the accepted one, or from a built page. The message names the difference and the fix. */
export class ResultMismatchError extends Error {
  constructor(message = "", options?: { readonly cause?: unknown }) {
    // A site builder prints the message as it is.
    super(escapeWorkflowCommands(message), options);
  }
}
