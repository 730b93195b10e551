import type { OpenLedger } from "evenly/worker.ts";
import { openPrebuiltLedger } from "evenly/worker.ts";
import { ledgerMessages } from "../i18n/en/ledger.ts";
import { serveDatabase } from "./database/serve-database.ts";
import type { LedgerCall, LedgerResponses } from "./live-ledger.messages.ts";

// Runs a ledger on PostgreSQL in a browser worker, for as long as the page keeps the worker alive.

serveDatabase<OpenLedger, LedgerCall, AnyResponse>({
  open: async (engineFiles, onStage) => {
    onStage({ tag: "starting" });
    // The database files were published together with this script, so they already contain the ledger.
    return openPrebuiltLedger(engineFiles);
  },
  handleCall,
});

type AnyResponse = LedgerResponses[keyof LedgerResponses];

async function handleCall(ledger: OpenLedger, call: LedgerCall): Promise<AnyResponse> {
  switch (call.tag) {
    case "apply":
      return ledger.apply(call.events);
    case "form":
      return ledger.readForm(call.form);
    case "record":
      return ledger.record(call.events);
    case "relay":
      return ledger.relay(call);
    case "view":
      return ledger.view(call.language, ledgerMessages[call.language].translateTitle);
    case "snapshot":
      return ledger.book();
    case "heads":
      return ledger.heads();
    case "verify":
      return ledger.verify(undefined, call.anchor);
    case "rebuild":
      return ledger.rebuild();
    case "statements":
      return call.as === "owner" ? ledger.tamper(call.sql) : ledger.asApplication(call.sql);
    case "query":
      return ledger.query(call.sql);
  }
}
