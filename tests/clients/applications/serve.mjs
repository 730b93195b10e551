import { createServer } from "node:http";
import { pathToFileURL } from "node:url";

// An HTTP server for the `buy` function of the module whose path is the first argument.
const { buy } = await import(pathToFileURL(process.argv[2]).href);

createServer(async (request, response) => {
  const params = new URL(request.url, "http://localhost").searchParams;
  const isSold = await buy(params.get("buyer"), params.get("lock") === "true");
  response.writeHead(isSold ? 201 : 409).end();
}).listen(process.env.PORT, "127.0.0.1");
