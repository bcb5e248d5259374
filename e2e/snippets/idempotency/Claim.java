import static java.util.Objects.requireNonNullElse;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class Claim {
  static final URI CHARGES = URI.create(System.getenv("SERVICE_URL") + "/charges");
  static final HttpClient bank = HttpClient.newHttpClient();
  static final JdbcTemplate jdbc =
      new JdbcTemplate(new DriverManagerDataSource("jdbc:" + System.getenv("DATABASE_URL")));

  static String charge(int cents, String... headers) throws Exception {
    var body = BodyPublishers.ofString("{\"cents\":" + cents + "}");
    var request = HttpRequest.newBuilder(CHARGES).headers(headers).timeout(Duration.ofSeconds(20)).POST(body);
    var answer = bank.send(request.build(), BodyHandlers.ofString());
    if (answer.statusCode() != 200) throw new IOException("HTTP " + answer.statusCode());
    return answer.body();
  }

  static String receiptOf(String key) {
    return jdbc.queryForObject("SELECT receipt FROM payments WHERE key = ?", String.class, key);
  }

  static void saveReceipt(String key, String receipt) {
    jdbc.update("UPDATE payments SET receipt = ? WHERE key = ?", receipt, key);
  }

  // region
  static final String CLAIM = """
    INSERT INTO payments AS p VALUES (?, now(), NULL)
    ON CONFLICT (key) DO UPDATE SET claimed = now()
    WHERE p.receipt IS NULL AND now() - p.claimed > '30 s'""";

  // The key names a payment, so another card needs a new key.
  static String pay(String key, int cents) throws Exception {
    if (jdbc.update(CLAIM, key) == 0) // commits at once
      return requireNonNullElse(receiptOf(key), "in progress");
    var receipt = charge(cents, "Idempotency-Key", key);
    saveReceipt(key, receipt);
    return receipt;
  }
  // endregion
}
