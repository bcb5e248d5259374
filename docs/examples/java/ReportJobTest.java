import static org.junit.Assert.assertTrue;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.ProcessBuilder.Redirect;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.framework.recipes.locks.InterProcessMutex;
import org.apache.curator.retry.RetryForever;
import org.apache.zookeeper.KeeperException;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TestName;

/**
 * A job that writes a report under a Curator lock, tested while its ZooKeeper session breaks.
 *
 * Needs JUnit 4, Curator and Zootrope. The property `zootrope` is how to start the latter: `npx --no --offline zootrope` unless set,
 * which needs the package `zootrope` in this folder or one above.
 */
public class ReportJobTest {
    @Rule
    public final TestName test = new TestName();

    private Trial trial;
    private final List<CuratorFramework> clients = new ArrayList<>();

    @Before
    public void start() throws IOException {
        trial = new Trial("--check", "/report under /lock", "--out", test.getMethodName() + ".html");
    }

    @After
    public void stop() throws Exception {
        clients.forEach(CuratorFramework::close);
        trial.stop();
    }

    @Test
    public void oneJobWritesAtATime() throws Exception {
        run(ReportJobTest::writeWithLock);
    }

    /** Has a bug: after an outage, Curator writes on a new session, and the lock went with the old one. */
    @Test(expected = AssertionError.class)
    public void findsTheJobThatWritesWithoutTheLock() throws Exception {
        run((client, lock) -> client.setData().forPath("/report"));
    }

    private void run(Write write) throws Exception {
        CuratorFramework ana = connect("ana");
        CuratorFramework ben = connect("ben");
        ana.create().forPath("/report");
        trial.fault("500 ms after ana holds /lock: partition ana for 2 s");
        Thread first = new Thread(() -> job(ana, write));
        Thread second = new Thread(() -> job(ben, write));
        first.start();
        Thread.sleep(200); // So that ana is first in line.
        second.start();
        first.join();
        second.join();
        String verdict = trial.verdict();
        assertTrue(verdict, verdict.contains("\"passed\":true"));
    }

    interface Write {
        void write(CuratorFramework client, Lock lock) throws Exception;
    }

    private static void job(CuratorFramework client, Write write) {
        Lock lock = new Lock(client);
        try {
            lock.acquire();
            try {
                for (int page = 0; page < 30; page++) {
                    write.write(client, lock);
                    Thread.sleep(100);
                }
            } catch (KeeperException gone) {
                // The lock may be gone, so the rest is for the next holder.
            } finally {
                lock.release();
            }
        } catch (Exception error) {
            throw new IllegalStateException(error);
        }
    }

    /** ZooKeeper writes only if this lock's own znode is still there. */
    private static void writeWithLock(CuratorFramework client, Lock lock) throws Exception {
        client.transaction().forOperations(
            client.transactionOp().check().forPath(lock.getLockPath()),
            client.transactionOp().setData().forPath("/report"));
    }

    static class Lock extends InterProcessMutex {
        Lock(CuratorFramework client) {
            super(client, "/lock");
        }

        @Override
        protected String getLockPath() {
            return super.getLockPath();
        }
    }

    /** @param name that Curator writes, into the znodes of its locks as well: Zootrope calls the client by it. */
    private CuratorFramework connect(String name) throws InterruptedException {
        CuratorFramework client = CuratorFrameworkFactory.builder()
            .connectString(trial.hosts)
            .sessionTimeoutMs(1000)
            .retryPolicy(new RetryForever(100))
            .defaultData(name.getBytes())
            .build();
        clients.add(client);
        client.start();
        client.blockUntilConnected();
        return client;
    }

    /** A simulated ZooKeeper that fails on request. */
    static class Trial {
        final String hosts;
        private final Process process;
        private final String control;
        private final HttpClient http = HttpClient.newHttpClient();

        Trial(String... options) throws IOException {
            List<String> command = new ArrayList<>();
            command.addAll(Arrays.asList(System.getProperty("zootrope", "npx --no --offline zootrope").split(" ")));
            command.addAll(Arrays.asList("serve --json --port 0 --control 0 --tick-time 200".split(" ")));
            command.addAll(Arrays.asList(options));
            process = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
            String ready = new BufferedReader(new InputStreamReader(process.getInputStream())).readLine();
            hosts = valueOf("connectString", ready);
            control = valueOf("control", ready);
        }

        void fault(String line) throws Exception {
            ask(HttpRequest.newBuilder(URI.create(control + "/faults")).POST(HttpRequest.BodyPublishers.ofString(line)));
        }

        String verdict() throws Exception {
            return ask(HttpRequest.newBuilder(URI.create(control + "/state")));
        }

        void stop() throws Exception {
            ask(HttpRequest.newBuilder(URI.create(control + "/stop")).POST(HttpRequest.BodyPublishers.noBody()));
            process.waitFor();
        }

        private String ask(HttpRequest.Builder request) throws Exception {
            return http.send(request.build(), BodyHandlers.ofString()).body();
        }

        private static String valueOf(String name, String json) {
            Matcher found = Pattern.compile("\"" + name + "\":\"([^\"]+)\"").matcher(json);
            found.find();
            return found.group(1);
        }
    }
}
