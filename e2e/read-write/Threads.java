import java.util.HashMap;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessReadWriteLock;
import org.apache.curator.framework.recipes.locks.InterProcessSemaphoreV2;
import org.apache.curator.retry.RetryOneTime;

/** Reads lines of the form CLIENT THREAD ACTION, and prints each one when that thread has done it. */
public class Threads {
  public static void main(String[] args) {
    Map<String, Threads> clients = new HashMap<>();
    Map<String, ExecutorService> threads = new HashMap<>();
    for (Scanner input = new Scanner(System.in); input.hasNextLine(); ) {
      String line = input.nextLine();
      String[] words = line.split(" ");
      Threads client = clients.computeIfAbsent(words[0], name -> new Threads(args[0], name));
      threads.computeIfAbsent(words[0] + words[1], key -> Executors.newSingleThreadExecutor()).execute(() -> {
        try {
          client.run(words[2]);
          System.out.println(line);
        } catch (Exception error) {
          error.printStackTrace();
        }
      });
    }
    System.exit(0);
  }

  private final CuratorFramework zk;
  private final InterProcessReadWriteLock lock;
  private final InterProcessSemaphoreV2 semaphore;

  Threads(String hosts, String name) {
    zk = CuratorFrameworkFactory.builder()
        .connectString(hosts).retryPolicy(new RetryOneTime(100)).defaultData(name.getBytes()).build();
    zk.start();
    lock = new InterProcessReadWriteLock(zk, "/rw");
    semaphore = new InterProcessSemaphoreV2(zk, "/pool", 1);
  }

  void run(String action) throws Exception {
    switch (action) {
      case "lock-write": lock.writeLock().acquire(); break;
      case "unlock-write": lock.writeLock().release(); break;
      case "lock-read": lock.readLock().acquire(); break;
      case "unlock-read": lock.readLock().release(); break;
      case "lease": semaphore.acquire(); break;
      case "write": zk.setData().forPath("/data"); break;
      default: throw new IllegalArgumentException(action);
    }
  }
}
