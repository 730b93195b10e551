import Attempt from "./attempt.astro";
import BalanceTable from "./balance-table.astro";
import Command from "./command.astro";
import Correction from "./correction.astro";
import EscrowBands from "./escrow-bands.astro";
import Excerpt from "./excerpt.astro";
import Figure from "./figure.astro";
import Formerly from "./formerly.astro";
import InterleaveHere from "./interleave-here.astro";
import JournalTable from "./journal-table.astro";
import LedgerLive from "./ledger-live.astro";
import Origins from "./origins.astro";
import Race from "./race.astro";
import RaceCase from "./race-case.astro";
import RaceTable from "./race-table.astro";
import RaceYourself from "./race-yourself.astro";
import RebuildReport from "./rebuild-report.astro";
import Receipt from "./receipt.astro";
import RepositoryLink from "./repository-link.astro";
import RerunHere from "./rerun-here.astro";
import Rounds from "./rounds.astro";
import Schedule from "./schedule.astro";
import Source from "./source.astro";
import TakeHome from "./take-home.astro";
import TestTable from "./test-table.astro";
import Transcript from "./transcript.astro";
import Verdicts from "./verdicts.astro";
import VerifyReport from "./verify-report.astro";
import Witness from "./witness.astro";
import Workbench from "./workbench.astro";

/**
 * The components that pages in `content/` can use without an import. Each stops the build at the author's
 * line if its run or file lacks the data.
 */
export const components = {
  Attempt,
  BalanceTable,
  Command,
  Correction,
  EscrowBands,
  Excerpt,
  Figure,
  Formerly,
  InterleaveHere,
  JournalTable,
  Origins,
  LedgerLive,
  RebuildReport,
  Race,
  RaceCase,
  RaceTable,
  RaceYourself,
  Receipt,
  RepositoryLink,
  RerunHere,
  Rounds,
  Schedule,
  Source,
  TakeHome,
  TestTable,
  Transcript,
  Verdicts,
  VerifyReport,
  Witness,
  Workbench,
};
