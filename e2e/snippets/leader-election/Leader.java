import org.apache.curator.framework.recipes.leader.LeaderLatch;

class Leader extends App {
  public static void main(String[] args) throws Exception {
    var client = connect();

    var latch = new LeaderLatch(client, "/leader");
    latch.start();

    // region
    while (true) {
      latch.await(); // a LeaderLatch that has been started
      try {
        var path = latch.getLastPathIsLeader();
        var stat = client.checkExists().forPath(path);
        if (stat == null) continue; // lost already
        announce(stat.getCzxid()); // waits for everyone's answer
        while (latch.hasLeadership()
            && path.equals(latch.getOurPath())) {
          send(nextPrices(), stat.getCzxid());
        }
        log("stepped down");
      } catch (Exception error) {
        log(error);
        backOff(); // and then try again
      }
    }
    // endregion
  }
}
