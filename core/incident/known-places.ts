/**
 * What widespread products use a path for. It only adds words, and decides where what happened there would allow more than one reading.
 *
 * Source: Kafka's `ZkData.scala`, HBase's `zookeeper.znode.*` settings, Hadoop's `ActiveStandbyElector`, Solr's `Overseer` and
 * `ZkStateReader`, Hive's `ZooKeeperHiveLockManager`, ClickHouse's `ReplicatedMergeTreeRestartingThread`, ShedLock's
 * `ZookeeperCuratorLockProvider`.
 */
interface Known {
  path: RegExp;
  /** Follows the path: `/controller is …`. */
  is: string;
  /** Many stand side by side, each for one process. */
  isList?: true;
}

const known: readonly Known[] = [
  { path: /(^|\/)controller$/, is: 'where Kafka’s brokers choose their controller' },
  { path: /\/brokers\/ids(\/\d+)?$/, is: 'Kafka’s list of running brokers', isList: true },
  { path: /^\/hbase[^/]*\/master$/, is: 'where HBase’s masters choose the active one' },
  { path: /^\/hbase[^/]*\/rs$/, is: 'HBase’s list of running region servers', isList: true },
  { path: /\/ActiveStandbyElectorLock$/, is: 'where Hadoop chooses the active NameNode or ResourceManager' },
  { path: /\/overseer_elect(\/\w+)?$/, is: 'where Solr’s nodes choose their overseer' },
  { path: /\/live_nodes$/, is: 'Solr’s list of running nodes', isList: true },
  { path: /\/replicas\/[^/]+\/is_active$/, is: 'how a ClickHouse replica shows that it is running', isList: true },
  { path: /_shedlock_sync$/, is: 'taken by ShedLock for a moment while it looks at a lock' },
];

export function knownAt(path: string): Known | undefined {
  return known.find((layout) => layout.path.test(path));
}
