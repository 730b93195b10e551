import { jdbc, rails, sqlAlchemy } from "../../scripts/test-programs.ts";
import { testLastTicket } from "./last-ticket.ts";

testLastTicket([
  {
    client: "SQLAlchemy",
    directory: "sqlalchemy",
    needs: sqlAlchemy,
    serve: "/usr/bin/python3 -B -m gunicorn shop:app -b 127.0.0.1:$PORT",
  },
  {
    client: "Active Record",
    directory: "active-record",
    needs: rails,
    serve: "/usr/bin/puma -b tcp://127.0.0.1:$PORT",
  },
  {
    client: "JDBC",
    directory: "jdbc",
    needs: jdbc,
    serve: "java -cp /usr/share/java/postgresql.jar Shop.java",
  },
]);
