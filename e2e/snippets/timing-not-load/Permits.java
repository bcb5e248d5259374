import static java.util.concurrent.TimeUnit.SECONDS;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;

class Permits extends App {
  public static void main(String[] args) throws Exception {
    var client = connect();
    var workers = Executors.newCachedThreadPool();
    for (int count = 0; count < 4; count++) {
      workers.submit(() -> {
        try {
          askModel(client, nextQuestion());
        } catch (TimeoutException late) {
          giveUp();
        }
        return null;
      });
    }
  }

  static String askModel(CuratorFramework client, String question) throws Exception {
    // region
    // As many as the model has slots, for all processes.
    var permits =
        new InterProcessSemaphoreV2(client, "/model/permits", 5);
    // The sixth caller waits here, but not for ever.
    try (var permit = permits.acquire(20, SECONDS)) {
      if (permit == null) throw new TimeoutException();
      return callModel(question);
    }
    // endregion
  }
}
