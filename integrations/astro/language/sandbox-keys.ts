import type { Sandbox } from "@receipts/formats/engine/sandboxes.ts";
import type { Messages } from "./english.ts";

/** The key of the message that describes each kind of sandbox. */
export const sandboxMessageKeys = {
  "bubblewrap+node": "sandboxBoth",
  bubblewrap: "sandboxBubblewrap",
  node: "sandboxNode",
  none: "sandboxNone",
} as const satisfies Record<Sandbox, keyof Messages>;
