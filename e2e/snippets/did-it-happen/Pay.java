import static java.net.http.HttpResponse.BodyHandlers.discarding;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;

class Pay {
  static final URI CHARGES = URI.create(System.getenv("SERVICE_URL") + "/charges");
  static final HttpClient bank = HttpClient.newHttpClient();

  static String pay(String paymentId, int cents) throws InterruptedException {
    var body = BodyPublishers.ofString("{\"cents\":" + cents + "}");
    // region
    // Make the ID when the user presses Pay, and store it.
    // Paying again with another card is a new payment.
    var charge = HttpRequest.newBuilder(CHARGES).POST(body)
        .header("Idempotency-Key", paymentId) // on every try
        .timeout(Duration.ofSeconds(5)).build();
    for (int waitMs : List.of(0, 500, 1000, 2000, 4000)) {
      Thread.sleep(waitMs);
      try { // 409 means "still in progress": ask again.
        int status = bank.send(charge, discarding()).statusCode();
        if (status == 200) return "paid";
        if (status == 402) return "declined";
      } catch (IOException noReply) {
        continue; // Ask again.
      }
    }
    return "unknown"; // Not "failed": look it up later.
    // endregion
  }
}
