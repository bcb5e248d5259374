import static java.util.concurrent.TimeUnit.MILLISECONDS;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.api.CuratorEvent;

class Impatient extends App {
  public static void main(String[] args) throws Exception {
    var client = connect();

    while (true) {
      // region
      var reply = new CompletableFuture<CuratorEvent>();
      client.getChildren()
          .inBackground((c, event) -> reply.complete(event))
          .forPath("/tasks");
      try {
        var event = reply.get(500, MILLISECONDS);
        if (event.getResultCode() == 0) workOn(event.getChildren());
        else backOff();
      } catch (TimeoutException late) {
        backOff(); // a long sleep, with jitter
      }
      // endregion
    }
  }
}
