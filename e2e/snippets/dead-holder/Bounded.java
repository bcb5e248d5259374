import static java.util.concurrent.TimeUnit.SECONDS;
import java.io.File;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.framework.recipes.locks.Locker;

class Bounded extends App {
  public static void main(String[] args) throws Exception {
    var client = connect();
    int limitSeconds = 2;
    // A wrapper, whose own child hangs. The file stays locked for as long as either of them lives.
    var alive = File.createTempFile("alive", null);
    var command = new String[] {"flock", alive.getPath(), "sh", "-c", "echo builds; exec sleep 90"};

    try {
      // region
      var lock = new InterProcessMutex(client, "/locks/report");
      try (var held = new Locker(lock)) {
        var job = new ProcessBuilder(command).inheritIO().start();
        if (!job.waitFor(limitSeconds, SECONDS)) {
          // Its children too, which could still write late.
          var children = job.descendants().toList();
          job.destroyForcibly().waitFor();
          children.forEach(ProcessHandle::destroyForcibly);
          throw new TimeoutException(); // releases the lock
        }
      }
      // endregion
    } catch (TimeoutException late) {
      new ProcessBuilder("flock", alive.getPath(), "rm", alive.getPath()).start().waitFor();
      say("times out");
    }
  }
}
