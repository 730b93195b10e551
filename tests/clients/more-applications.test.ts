import { jdbc, rails, sqlAlchemy } from "../../scripts/test-programs.ts";
import { testLastTicket } from "./last-ticket.ts";

testLastTicket([
  {
    client: "SQLAlchemy",
    directory: "sqlalchemy",
    requiredProgram: sqlAlchemy,
    serveCommand: "/usr/bin/python3 -B -m gunicorn shop:app -b 127.0.0.1:$PORT",
  },
  {
    client: "Active Record",
    directory: "active-record",
    requiredProgram: rails,
    serveCommand: "/usr/bin/puma -b tcp://127.0.0.1:$PORT",
  },
  {
    client: "JDBC",
    directory: "jdbc",
    requiredProgram: jdbc,
    serveCommand: "java -cp /usr/share/java/postgresql.jar Shop.java",
  },
]);
