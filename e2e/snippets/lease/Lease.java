import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;

class Lease {
  static final HttpClient http = HttpClient.newHttpClient();
  static volatile Held lease = new Held(0, System.nanoTime());

  record Held(long token, long until) {}

  record Grant(long nanos, long token) {}

  static class LeaseOver extends Exception {}

  static String send(String method, String path, String body) throws Exception {
    var request = HttpRequest.newBuilder(URI.create(System.getenv("SERVICE_URL") + path))
        .timeout(Duration.ofSeconds(10)).method(method, BodyPublishers.ofString(body));
    var answer = http.send(request.build(), BodyHandlers.ofString());
    if (answer.statusCode() != 200) throw new IOException("HTTP " + answer.statusCode());
    return answer.body();
  }

  static Grant requestLease() throws Exception {
    var fields = send("POST", "/lease", "").split(" ");
    return new Grant(Duration.ofMillis(Long.parseLong(fields[0])).toNanos(), Long.parseLong(fields[1]));
  }

  static String buildReport() throws Exception {
    return send("GET", "/query", "");
  }

  static void writeReport(String text, long token) throws Exception {
    send("PUT", "/report/" + token, text);
  }

  // region
  static void renew() throws Exception {
    long asked = System.nanoTime(); // before the request
    var grant = requestLease();
    long until = asked + grant.nanos() / 100 * 99; // for drift
    lease = new Held(grant.token(), until);
  }

  static void update() throws Exception {
    long token = lease.token(); // The work belongs to it.
    var text = buildReport();
    boolean isOver = System.nanoTime() - lease.until() >= 0;
    if (lease.token() != token || isOver) {
      throw new LeaseOver();
    }
    writeReport(text, token); // An old token is refused.
  }
  // endregion
}
