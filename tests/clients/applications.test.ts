import { getServeCommand, testLastTicket } from "./last-ticket.ts";

testLastTicket([
  { client: "postgres.js", directory: "postgres-js", serveCommand: getServeCommand("shop.mjs") },
]);
