import org.apache.zookeeper.KeeperException.BadVersionException;
import org.apache.zookeeper.data.Stat;

class Versioned extends App {
  public static void main(String[] args) throws Exception {
    var client = connect();
    var path = "/orders/17";

    // region
    while (true) {
      var stat = new Stat();
      var data = client.getData().storingStatIn(stat).forPath(path);
      if (isShipped(data)) break; // Another worker was faster.
      var parcel = pack(data);
      try {
        client.setData().withVersion(stat.getVersion())
            .forPath(path, markedShipped(data));
      } catch (BadVersionException old) {
        continue; // What we read was old.
      }
      ship(parcel);
      break;
    }
    // endregion
    say("is done");
  }
}
