import { django, jdbc, psql, rails, sqlAlchemy } from "../../scripts/install/test-programs.ts";
import { testLastTicket } from "./last-ticket.ts";

const djangoCommand = "/usr/bin/python3 -B -m django";

// Each application sells the last ticket to two concurrent buyers, through a different PostgreSQL client.
testLastTicket([
  {
    client: "psql",
    directory: "psql",
    requiredProgram: psql,
    formatCall: (buyer, lock) => `$ psql -X -v buyer=${buyer} -v lock=${lock} -f buy.sql`,
  },
  {
    client: "Django",
    directory: "django",
    requiredProgram: django,
    setupCommand: `export DJANGO_SETTINGS_MODULE=shop.settings; ${djangoCommand} migrate --run-syncdb && ${djangoCommand} loaddata one-ticket.json`,
    serveCommand: "/usr/bin/python3 -B -m gunicorn shop.wsgi -b 127.0.0.1:$PORT",
  },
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
