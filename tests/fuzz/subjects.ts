import { admissionSubjects } from "./admission.ts";
import { tableSubjects } from "./admission-tables.ts";
import { backupSubject } from "./backup.ts";
import { codeBlockSubject } from "./code-blocks.ts";
import { converterSubject } from "./converter.ts";
import { interleavingSubjects } from "./interleaving.ts";
import { languageSubjects } from "./language.ts";
import { ledgerSubjects } from "./ledger.ts";
import { markerSubject } from "./markers.ts";
import { notebookSubject } from "./notebooks.ts";
import { publishingSubjects } from "./publishing.ts";
import { raceSubjects } from "./race.ts";
import type { FuzzSubject } from "./subject.ts";
import { traceSubject } from "./tracing.ts";

/** Everything in this repository that reads untrusted input. */
export const subjects: readonly FuzzSubject[] = [
  ...languageSubjects,
  ...admissionSubjects,
  ...tableSubjects,
  ...interleavingSubjects,
  ...raceSubjects,
  ...ledgerSubjects,
  ...publishingSubjects,
  traceSubject,
  markerSubject,
  codeBlockSubject,
  notebookSubject,
  backupSubject,
  converterSubject,
];
