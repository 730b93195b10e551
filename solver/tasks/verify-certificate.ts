import type { World } from "@receipts/command-line/world.ts";
import { certifiedIn } from "../certificate/read.ts";
import { certifiedText } from "../certificate/text.ts";
import { reportFaults } from "./refusal.ts";
import { readText } from "./sources.ts";

/** Checks a result without trusting what made it, and returns the exit status. */
export function verifyCertificate(
  { file }: { readonly file: string },
  world: Pick<World, "files" | "out" | "error">,
): 0 | 1 | 2 {
  const read = readText(world.files, file);
  if (!read.ok) return reportFaults(world, [read.fault]);
  const certified = certifiedIn(read.source.text);
  if (typeof certified === "string") return reportFaults(world, [`${file}: ${certified}`]);
  world.out(certifiedText(certified));
  return certified.ok ? 0 : 1;
}
