import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/** Runs two statements for each request: the first argument reads an item, and the second saves its next version. */
public class ColumnTypes {
  public static void main(String[] args) throws IOException, SQLException {
    var env = System.getenv();
    // The driver moves to binary values after this many executions of a statement, which is during the warm-up.
    var url = "jdbc:postgresql://%s:%s/%s?prepareThreshold=1".formatted(env.get("PGHOST"), env.get("PGPORT"), env.get("PGDATABASE"));
    var connection = DriverManager.getConnection(url, env.get("PGUSER"), env.get("PGPASSWORD"));
    connection.setAutoCommit(false);
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(env.get("PORT"))), 0);
    server.createContext("/", exchange -> {
      try (exchange) {
        update(connection, args[0], args[1]);
        exchange.sendResponseHeaders(204, -1);
      } catch (SQLException error) {
        throw new IOException(error);
      }
    });
    server.start();
  }

  static void update(Connection connection, String readSql, String saveSql) throws SQLException {
    try (var read = connection.prepareStatement(readSql); var save = connection.prepareStatement(saveSql)) {
      var item = read.executeQuery();
      item.next();
      save.setInt(1, item.getInt("version") + 1);
      save.executeUpdate();
      connection.commit();
    }
  }
}
