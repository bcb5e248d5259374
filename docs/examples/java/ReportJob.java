import java.util.Arrays;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;

/**
 * Two clients write a report under a Curator lock.
 *
 *     java ReportJob HOST:PORT [checked]
 *
 * With Debian's libcurator-recipes-java and libslf4j-java:
 *
 *     export CLASSPATH=/usr/share/java/curator-recipes.jar:/usr/share/java/slf4j-nop.jar:/tmp/job
 *     javac -d /tmp/job ReportJob.java
 *     npx --no --offline zootrope try --check "/report under /lock" -- java ReportJob {hosts}
 */
public class ReportJob {
    public static void main(String[] args) throws Exception {
        boolean checked = Arrays.asList(args).contains("checked");
        Thread ana = new Thread(() -> job(args[0], "ana", checked));
        Thread ben = new Thread(() -> job(args[0], "ben", checked));
        ana.start();
        ben.start();
        ana.join();
        ben.join();
    }

    private static void job(String hosts, String name, boolean checked) {
        try (CuratorFramework client = connect(hosts, name)) {
            Lock lock = new Lock(client);
            lock.acquire();
            try {
                Thread.sleep(300); // The work.
                if (checked) writeChecked(client, lock, name);
                else write(client, name);
            } finally {
                lock.release();
            }
        } catch (Exception error) {
            System.err.println(name + " gives up: " + error);
        }
    }

    /** Has a bug: after an outage, Curator writes on a new session, and the lock went with the old one. */
    private static void write(CuratorFramework client, String name) throws Exception {
        client.setData().forPath("/report", name.getBytes());
    }

    /** ZooKeeper writes only if this lock's own znode is still there. */
    private static void writeChecked(CuratorFramework client, Lock lock, String name) throws Exception {
        client.transaction().forOperations(
            client.transactionOp().check().forPath(lock.getLockPath()),
            client.transactionOp().setData().forPath("/report", name.getBytes()));
    }

    private static CuratorFramework connect(String hosts, String name) throws Exception {
        CuratorFramework client = CuratorFrameworkFactory.builder()
            .connectString(hosts)
            .sessionTimeoutMs(2000)
            .retryPolicy(new RetryForever(100))
            .defaultData(name.getBytes())
            .build();
        client.start();
        try {
            client.create().forPath("/report");
        } catch (KeeperException.NodeExistsException isThere) {
            // The other client was first, or this one didn't hear that it was. To write here would be to write without the lock.
        }
        return client;
    }

    private static class Lock extends InterProcessMutex {
        Lock(CuratorFramework client) {
            super(client, "/lock");
        }

        @Override
        protected String getLockPath() {
            return super.getLockPath();
        }
    }
}
