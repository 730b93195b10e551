// The route loses an update.
const pool = new (require("pg").Pool)({ allowExitOnIdle: true });

function build() {
  const rewriteUrl = ({ url }) => `/api${url}`;
  const status = async (plugin) => plugin.get("/", () => ({ isScanned: require.main === module }));
  const app = require("fastify")({ rewriteUrl }).register(status, { prefix: "/api/status" });
  return app.post("/api/:route", async (request, reply) => {
    const [{ total }] = (await pool.query("select total from likes")).rows;
    await pool.query("update likes set total = $1", [total + request.body.count]);
    reply.code(201).header("set-cookie", ["a=1", "b=2"]);
    return { isScanned: require.main === module };
  });
}

module.exports = build;
if (require.main === module) build().listen({ port: process.env.PORT, host: "127.0.0.1" });
