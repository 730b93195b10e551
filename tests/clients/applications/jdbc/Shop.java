import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;

public class Shop {
  /** A connection is reused, so the driver moves to named statements and binary values. */
  static final Deque<Connection> pool = new ArrayDeque<>();

  public static void main(String[] args) throws IOException, SQLException {
    var env = System.getenv();
    var url = "jdbc:postgresql://%s:%s/%s".formatted(env.get("PGHOST"), env.get("PGPORT"), env.get("PGDATABASE"));
    for (int count = 0; count < 2; count++) {
      pool.add(DriverManager.getConnection(url, env.get("PGUSER"), env.get("PGPASSWORD")));
    }
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", Integer.parseInt(env.get("PORT"))), 0);
    server.createContext("/buy", Shop::handle);
    server.start();
  }

  static void handle(HttpExchange exchange) throws IOException {
    var params = new HashMap<String, String>();
    for (var pair : exchange.getRequestURI().getQuery().split("&")) {
      params.put(pair.split("=")[0], pair.split("=")[1]);
    }
    var connection = pool.removeFirst();
    try (exchange) {
      connection.setAutoCommit(false);
      int status = buy(connection, params.get("buyer"), params.get("lock").equals("true"));
      connection.commit();
      exchange.sendResponseHeaders(status, -1);
    } catch (SQLException error) {
      throw new IOException(error);
    } finally {
      pool.addLast(connection);
    }
  }

  static int buy(Connection connection, String buyer, boolean lock) throws SQLException {
    try (var select = connection.prepareStatement("select stock from products where id = ?" + (lock ? " for update" : ""));
        var update = connection.prepareStatement("update products set stock = stock - 1 where id = ?");
        var insert = connection.prepareStatement("insert into orders values (?)")) {
      select.setInt(1, 1);
      var product = select.executeQuery();
      if (!product.next() || product.getInt("stock") < 1) return 409;
      update.setInt(1, 1);
      update.executeUpdate();
      insert.setString(1, buyer);
      insert.executeUpdate();
      return 201;
    }
  }
}
