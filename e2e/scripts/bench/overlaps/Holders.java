import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.imps.CuratorFrameworkState;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryNTimes;

/** Holds locks with Curator, until the connection is suspended. library.ts describes its input and output. */
public class Holders {
    public static void main(String[] args) throws Exception {
        List<CuratorFramework> clients = new ArrayList<>();
        Scanner input = new Scanner(System.in);
        while (input.hasNext()) {
            if (input.next().equals("hold")) {
                clients.add(hold(input.next(), input.next(), input.nextInt(), input.nextInt()));
            } else {
                for (CuratorFramework client : clients) new Thread(client::close).start();
                clients.clear();
            }
        }
        System.exit(0);
    }

    private static CuratorFramework hold(String server, String path, int timeoutMs, int readEveryMs) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.newClient(server, timeoutMs, timeoutMs, new RetryNTimes(5, 100));
        client.start();
        new InterProcessMutex(client, path).acquire();
        say(path, "holds");
        client.getConnectionStateListenable().addListener((source, state) -> {
            if (!state.isConnected()) say(path, "doubts");
        });
        if (readEveryMs > 0) new Thread(() -> keepReading(client, path, readEveryMs)).start();
        return client;
    }

    private static void keepReading(CuratorFramework client, String path, int everyMs) {
        while (client.getState() == CuratorFrameworkState.STARTED) {
            try {
                Thread.sleep(everyMs);
                client.checkExists().forPath(path);
            } catch (Exception expected) {
                // Reads fail during a fault, and the listener reports that.
            }
        }
    }

    private static void say(String path, String belief) {
        System.out.println(path + " " + belief + " " + System.currentTimeMillis());
    }
}
