import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.ExponentialBackoffRetry;

/** The application around a Curator snippet. The test plays its part: see program.ts. */
class App {
  private static final BlockingQueue<String> answers = new LinkedBlockingQueue<>();

  static {
    // Also keeps the process alive when the snippet is through.
    new Thread(() -> new BufferedReader(new InputStreamReader(System.in)).lines().forEach(answers::add)).start();
  }

  static CuratorFramework connect() throws InterruptedException {
    int sessionMs = Integer.parseInt(System.getenv("SESSION_MS"));
    var retry = new ExponentialBackoffRetry(100, 10);
    var client = CuratorFrameworkFactory.newClient(System.getenv("HOSTS"), sessionMs, sessionMs, retry);
    client.start();
    client.blockUntilConnected();
    return client;
  }

  static void say(String words) {
    System.out.println(words);
  }

  static String ask(String words) throws InterruptedException {
    say(words + " ?");
    return answers.take();
  }

  static String buildReport() throws InterruptedException {
    return ask("builds");
  }

  static void save(String report, long token) {
    say("saves " + report + " " + token);
  }

  static void work() {
    say("works");
  }

  static void giveUp() {
    say("gives up");
  }

  static void log(Object what) {
    say("logs " + what);
  }

  static void announce(long epoch) throws InterruptedException {
    ask("announces " + epoch);
  }

  static String nextPrices() throws InterruptedException {
    var prices = ask("calculates");
    if (prices.equals("fail")) throw new IllegalStateException("no prices");
    return prices;
  }

  static void send(String prices, long epoch) {
    say("sends " + prices + " " + epoch);
  }

  static void backOff() throws InterruptedException {
    ask("backs off");
  }

  static void workOn(List<String> tasks) throws InterruptedException {
    ask("works on " + String.join(" ", tasks));
  }

  static String pack(byte[] order) throws InterruptedException {
    ask("packs for " + new String(order));
    return new String(order);
  }

  static boolean isShipped(byte[] order) {
    return new String(order).endsWith(", shipped");
  }

  static byte[] markedShipped(byte[] order) {
    return (new String(order) + ", shipped").getBytes();
  }

  static void ship(String parcel) {
    say("ships to " + parcel);
  }

  static void apply(byte[] setting) {
    say("applies " + new String(setting));
  }

  static String nextNight() throws InterruptedException {
    return ask("sleeps");
  }

  static final List<String> CUSTOMERS = List.of("cleo", "dan");

  static void bill(String customer, String key) throws InterruptedException {
    ask("bills " + customer + " " + key);
  }

  static String nextQuestion() {
    return "Why?";
  }

  static String callModel(String question) throws InterruptedException {
    var answer = ask("calls with " + question);
    if (answer.equals("fail")) throw new IllegalStateException("the model failed");
    return answer;
  }
}
