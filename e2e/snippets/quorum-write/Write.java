import static java.net.http.HttpResponse.BodyHandlers.discarding;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

class Write {
  static final List<URI> REPLICAS = Stream.of(1, 2, 3).map(n -> URI.create(System.getenv("SERVICE_URL") + "/" + n)).toList();
  static final HttpClient http = HttpClient.newHttpClient();

  static String record(String paymentId, int cents) throws InterruptedException {
    var amount = BodyPublishers.ofString(String.valueOf(cents));
    // region
    // Each payment is its own entry, so none replaces another.
    var put = HttpRequest.newBuilder().PUT(amount)
        .timeout(Duration.ofSeconds(5));
    var missing = new HashSet<URI>();
    for (var url : REPLICAS) { // three of them
      missing.add(URI.create(url + "/" + paymentId));
    }
    for (int waitMs : List.of(0, 200, 400)) {
      Thread.sleep(waitMs); // Resend. Never roll back.
      missing.removeIf(url -> http
          .sendAsync(put.uri(url).build(), discarding())
          .thenApply(reply -> reply.statusCode() == 200)
          .exceptionally(noReply -> false).join());
      if (missing.size() <= 1) return "saved";
    }
    return "unknown"; // A silent replica may have it.
    // endregion
  }
}
