import path from "node:path";
import { isVirtualenv } from "../runs/inputs/dependencies.ts";
import { findProgram } from "../runs/programs/program.ts";

/** The languages that the workflows set up, git, and the shells and utilities of Ubuntu's required packages. */
const standardTools = new Set(
  `node npm npx python python3 pip pip3 git
  sh bash dash perl awk sed grep egrep fgrep find xargs cmp diff diff3 tar gzip gunzip zcat zgrep rev which getopt
  [ b2sum base32 base64 basename basenc cat chmod cksum comm cp csplit cut date dd df dirname du echo env expand expr
  factor false fmt fold head hostname id install join link ln ls md5sum mkdir mkfifo mktemp mv nice nl nohup nproc numfmt
  od paste pr printenv printf pwd readlink realpath rm rmdir seq sha1sum sha224sum sha256sum sha384sum sha512sum shuf
  sleep sort split stat stdbuf sum sync tac tail tee test timeout touch tr true truncate tsort uname unexpand uniq
  unlink wc whoami yes`.split(/\s+/),
);

/** Returns whether the workflows of `init --site` have a tool without a step of its own. */
export function isStandardTool(name: string): boolean {
  if (standardTools.has(name)) return true;
  const program = findProgram(name);
  if (program?.kind !== "executable") return false;
  // The workflows install the project's npm packages and Python libraries, with their programs.
  const installation = path.dirname(path.dirname(program.file));
  return path.basename(installation) === "node_modules" || isVirtualenv(installation);
}
