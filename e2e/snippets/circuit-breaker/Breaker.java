import static java.lang.System.nanoTime;
import static java.util.concurrent.TimeUnit.SECONDS;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;

class Breaker {
  static final HttpClient http = HttpClient.newHttpClient();

  static class Open extends RuntimeException {}

  static CompletableFuture<String> callService() {
    var request = HttpRequest.newBuilder(URI.create(System.getenv("SERVICE_URL"))).build();
    return http.sendAsync(request, BodyHandlers.ofString()).thenApply(answer -> {
      if (answer.statusCode() != 200) throw new IllegalStateException("HTTP " + answer.statusCode());
      return answer.body();
    });
  }

  // region
  static final Deque<Boolean> window = new ArrayDeque<>();
  static long nextTest;

  static boolean isOpen() { // 40% of the last 20 calls failed.
    return Collections.frequency(window, false) >= 8;
  }

  static synchronized CompletableFuture<String> call() {
    boolean isTest = isOpen();
    if (isTest && nanoTime() - nextTest < 0) throw new Open();
    nextTest = nanoTime() + SECONDS.toNanos(5); // one in 5 s
    return callService()
        .orTimeout(1, SECONDS) // A timeout is a failure, too.
        .whenComplete((answer, e) -> count(e == null, isTest));
  }

  static synchronized void count(boolean ok, boolean isTest) {
    if (ok && isTest) window.clear(); // closed again
    if (isOpen()) return;
    window.add(ok);
    if (window.size() > 20) window.remove();
  }
  // endregion
}
