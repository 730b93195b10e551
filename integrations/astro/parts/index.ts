import BuildRecord from "./build-record.astro";
import CommandLines from "./command-lines.astro";
import CommandText from "./command-text.astro";
import Digest from "./digest.astro";
import Verdict from "./verdict.astro";

// The parts that this repository's site also uses outside the public components.
export { BuildRecord, CommandLines, CommandText, Digest, Verdict };
