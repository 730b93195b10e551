import { django, psql } from "../../scripts/test-programs.ts";
import { serveModule, testLastTicket } from "./last-ticket.ts";

const djangoCommand = "/usr/bin/python3 -B -m django";

testLastTicket([
  {
    client: "psql",
    directory: "psql",
    needs: psql,
    call: (buyer, lock) => `$ psql -X -v buyer=${buyer} -v lock=${lock} -f buy.sql`,
  },
  { client: "postgres.js", directory: "postgres-js", serve: serveModule("shop.mjs") },
  {
    client: "Django",
    directory: "django",
    needs: django,
    setup: `export DJANGO_SETTINGS_MODULE=shop.settings; ${djangoCommand} migrate --run-syncdb && ${djangoCommand} loaddata one-ticket.json`,
    serve: "/usr/bin/python3 -B -m gunicorn shop.wsgi -b 127.0.0.1:$PORT",
  },
]);
