import { describe, expect, test } from 'vitest';
import type { LossDiagnosis } from './client-log.ts';
import { diagnoseLogs } from './diagnose.ts';
import { summariseLogs, whyNoDiagnosis } from './summary.ts';

const read = (text: string) => diagnoseLogs([{ name: 'app', lines: () => text.split('\n') }]);
const verdict = (text: string) => read(text)[0]?.judgement;

/** Title, whose silence it was, and what the answer says; then the log. */
type Row = readonly [title: string, whose: LossDiagnosis['whose'], says: readonly string[], log: string];

const java: Row[] = [
  [
    'a server falls silent, another one answers',
    'ensemble',
    [
      '6.7 s is two thirds of your session timeout of 10 s',
      'server or the network was silent',
      'survived',
      '1.1 s after',
    ],
    `2026-12-17 02:10:00,123 [myid:zk1:2181] - INFO  [main-SendThread(zk1:2181):ClientCnxn$SendThread@1444] - Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x10000075abc0000, negotiated timeout = 10000
2026-12-17 02:11:04,123 [myid:zk1:2181] - WARN  [main-SendThread(zk1:2181):ClientCnxn$SendThread@1258] - Client session timed out, have not heard from server in 6668ms for session id 0x10000075abc0000
2026-12-17 02:11:04,125 [myid:zk1:2181] - WARN  [main-SendThread(zk1:2181):ClientCnxn$SendThread@1300] - Session 0x10000075abc0000 for server zk1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
org.apache.zookeeper.ClientCnxn$SessionTimeoutException: Client session timed out, have not heard from server in 6668ms for session id 0x10000075abc0000
	at org.apache.zookeeper.ClientCnxn$SendThread.run(ClientCnxn.java:1259)
2026-12-17 02:11:05,200 [myid:zk2:2181] - INFO  [main-SendThread(zk2:2181):ClientCnxn$SendThread@1171] - Opening socket connection to server zk2/10.0.0.2:2181.
2026-12-17 02:11:05,210 [myid:zk2:2181] - INFO  [main-SendThread(zk2:2181):ClientCnxn$SendThread@1444] - Session establishment complete on server zk2/10.0.0.2:2181, session id = 0x10000075abc0000, negotiated timeout = 10000`,
  ],
  [
    'a pause that cost the session, in Kafka’s words',
    'client',
    ['6.7 s is more than two thirds of your session timeout of 6 s', 'was paused'],
    `[2018-11-06 23:00:00,016] INFO Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x15b8f32a075e8e7, negotiated timeout = 6000 (org.apache.zookeeper.ClientCnxn)
[2018-11-06 23:07:05,016] INFO Client session timed out, have not heard from server in 6712ms for sessionid 0x15b8f32a075e8e7, closing socket connection and attempting reconnect (org.apache.zookeeper.ClientCnxn)
[2018-11-06 23:07:05,357] INFO zookeeper state changed (Disconnected) (org.I0Itec.zkclient.ZkClient)
[2018-11-06 23:07:06,598] INFO Opening socket connection to server zk2:2181. Will not attempt to authenticate using SASL (unknown error) (org.apache.zookeeper.ClientCnxn)
[2018-11-06 23:07:06,851] INFO zookeeper state changed (Expired) (org.I0Itec.zkclient.ZkClient)
[2018-11-06 23:07:06,851] INFO Unable to reconnect to ZooKeeper service, session 0x15b8f32a075e8e7 has expired, closing socket connection (org.apache.zookeeper.ClientCnxn)`,
  ],
  [
    'the only server doesn’t answer the second attempt, and the lines between are missing',
    'ensemble',
    ['trying to connect', 'didn’t answer in time'],
    `Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000, negotiated timeout = 6000
Client session timed out, have not heard from server in 6004ms for session id 0x1000`,
  ],
  [
    'all servers down, since 3.9.3',
    'ensemble',
    ['6.7 s is two thirds of your session timeout of 10 s', 'no answer in time', '13.3 s without contact', 'own clock'],
    `17-Dec-2026 02:10:00.000 INFO [main-SendThread(zk1:2181)] org.apache.zookeeper.ClientCnxn Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000, negotiated timeout = 10000
17-Dec-2026 02:11:06.670 WARN [main-SendThread(zk1:2181)] org.apache.zookeeper.ClientCnxn Session 0x1000 for server zk1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException or SessionTimeoutException.
org.apache.zookeeper.ClientCnxn$ConnectionTimeoutException: Client connection timed out, have not heard from server in 6670ms for session id 0x1000
	at org.apache.zookeeper.ClientCnxn$SendThread.run(ClientCnxn.java:1257)
17-Dec-2026 02:11:07.100 INFO [main-SendThread(zk2:2181)] org.apache.zookeeper.ClientCnxn Opening socket connection to server zk2/10.0.0.2:2181.
17-Dec-2026 02:11:10.434 WARN [main-SendThread(zk2:2181)] org.apache.zookeeper.ClientCnxn Session 0x1000 for server zk2/10.0.0.2:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException or SessionTimeoutException.
org.apache.zookeeper.ClientCnxn$ConnectionTimeoutException: Client connection timed out, have not heard from server in 10434ms for session id 0x1000
17-Dec-2026 02:11:11.000 INFO [main-SendThread(zk3:2181)] org.apache.zookeeper.ClientCnxn Opening socket connection to server zk3/10.0.0.3:2181.
17-Dec-2026 02:11:13.341 WARN [main-SendThread(zk3:2181)] org.apache.zookeeper.ClientCnxn Client session timed out, have not heard from server in 13341ms for session id 0x1000`,
  ],
  [
    'a pause longer than the session, since 3.9.3',
    'client',
    ['23 s is more than two thirds', 'was paused'],
    `2026-12-17T02:10:00.000Z INFO ClientCnxn - Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000, negotiated timeout = 10000
2026-12-17T02:11:23.011Z WARN ClientCnxn - Client session timed out, have not heard from server in 23011ms for session id 0x1000
2026-12-17T02:11:23.012Z WARN ClientCnxn - Session 0x1000 for server zk1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException or SessionTimeoutException.`,
  ],
  [
    'a rolling restart',
    'ensemble',
    ['server was down', 'connection refused', 'survived'],
    `26/12/17 02:10:00 INFO zookeeper.ClientCnxn: Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x1000, negotiated timeout = 30000
26/12/17 02:11:00 INFO zookeeper.ClientCnxn: Unable to read additional data from server sessionid 0x1000, likely server has closed socket, closing socket connection and attempting reconnect
26/12/17 02:11:01 INFO zookeeper.ClientCnxn: Opening socket connection to server zk1/10.0.0.1:2181. Will not attempt to authenticate using SASL (unknown error)
26/12/17 02:11:01 INFO zookeeper.ClientCnxn: Socket error occurred: zk1/10.0.0.1:2181: Connection refused
26/12/17 02:11:02 INFO zookeeper.ClientCnxn: Opening socket connection to server zk1/10.0.0.1:2181. Will not attempt to authenticate using SASL (unknown error)
26/12/17 02:11:02 INFO zookeeper.ClientCnxn: Socket error occurred: zk1/10.0.0.1:2181: Connection refused
26/12/17 02:11:04 INFO zookeeper.ClientCnxn: Opening socket connection to server zk1/10.0.0.1:2181. Will not attempt to authenticate using SASL (unknown error)
26/12/17 02:11:04 INFO zookeeper.ClientCnxn: Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x1000, negotiated timeout = 30000`,
  ],
  [
    'a name that nobody knows',
    'ensemble',
    ['The server was unreachable'],
    `2026-12-17 02:10:00.000  INFO 1 --- [           main] org.apache.zookeeper.ZooKeeper           : Initiating client connection, connectString=zk-1:2181 sessionTimeout=30000 watcher=org.apache.curator.ConnectionState@1
2026-12-17 02:10:00.200 ERROR 1 --- [main-SendThread] o.apache.zookeeper.client.StaticHostProvider : Unable to resolve address: zk-1:2181
2026-12-17 02:10:00.201  WARN 1 --- [main-SendThread] org.apache.zookeeper.ClientCnxn          : Session 0x0 for server zk-1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
java.net.UnknownHostException: zk-1: Name or service not known`,
  ],
  [
    'Netty loses its channel',
    'unknown',
    ['The server closed the connection', 'a pause in your own process'],
    `02:11:04.123 [main-SendThread(zk1:2181)] INFO  o.a.z.ClientCnxn - Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000, negotiated timeout = 30000
02:12:04.123 [main-SendThread(zk1:2181)] WARN  o.a.z.ClientCnxn - Session 0x1000 for server zk1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
org.apache.zookeeper.ClientCnxn$EndOfStreamException: channel for sessionid 0x1000 is lost`,
  ],
  [
    'the log has a garbage collection in it',
    'client',
    ['was paused for 14.2 s', 'Detected pause in JVM'],
    `2026-12-17 02:10:00,000 INFO  [main-SendThread(zk1:2181)] zookeeper.ClientCnxn: Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x1000, negotiated timeout = 20000
2026-12-17 02:11:04,000 WARN  [JvmPauseMonitor] util.JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 14203ms
2026-12-17 02:11:04,010 INFO  [main-SendThread(zk1:2181)] zookeeper.ClientCnxn: Client session timed out, have not heard from server in 13400ms for sessionid 0x1000, closing socket connection and attempting reconnect`,
  ],
  [
    'a pool notices that its timer was late',
    'client',
    ['was paused for 21 s', 'clock leap'],
    `2026-12-17 02:10:00.000  INFO 1 --- [main] org.apache.zookeeper.ClientCnxn : Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000, negotiated timeout = 40000
2026-12-17 02:11:04.100  WARN 1 --- [l-1 housekeeper] com.zaxxer.hikari.pool.HikariPool : HikariPool-1 - Thread starvation or clock leap detected (housekeeper delta=51s44ms).
2026-12-17 02:11:04.200  WARN 1 --- [main] org.apache.zookeeper.ClientCnxn : Session 0x1000 for server zk1/10.0.0.1:2181, Closing socket connection.`,
  ],
  [
    'a collection after the loss is not its cause',
    'ensemble',
    ['6.7 s is two thirds of your session timeout'],
    `2026-12-17 02:10:00.000 INFO ClientCnxn : Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000, negotiated timeout = 10000
2026-12-17 02:11:04.100 WARN ClientCnxn : Client session timed out, have not heard from server in 6667ms for session id 0x1000
2026-12-17 02:11:04.900 INFO ClientCnxn : Session establishment complete on server zk2/10.0.0.2:2181, session id = 0x1000, negotiated timeout = 10000
2026-12-17 02:11:12.000 WARN JvmPauseMonitor : Detected pause in JVM or host machine (eg GC): pause of approximately 6500ms`,
  ],
  [
    'JSON lines, with the exception in a field',
    'ensemble',
    ['The connection was refused'],
    `{"@timestamp":"2026-12-17T02:11:04.123Z","level":"WARN","logger_name":"org.apache.zookeeper.ClientCnxn","message":"Session 0x1000 for server zk1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.","stack_trace":"java.net.ConnectException: Connection refused\\n\\tat sun.nio.ch.SocketChannelImpl.checkConnect(Native Method)"}`,
  ],
  [
    'one of two clients in a process',
    'client',
    ['9.2 s is more than two thirds of your session timeout of 10 s'],
    `2026-12-17 02:10:00,000 INFO ClientCnxn: Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x1000, negotiated timeout = 10000
2026-12-17 02:10:01,000 INFO ClientCnxn: Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x2000, negotiated timeout = 40000
2026-12-17 02:11:09,152 WARN ClientCnxn: Client session timed out, have not heard from server in 9152ms for sessionid 0x1000`,
  ],
  [
    'an answer that is too large',
    'ensemble',
    ['jute.maxbuffer'],
    `2026-12-17 02:10:00,000 INFO ClientCnxn: Session establishment complete on server zk1/10.0.0.1:2181, sessionid = 0x1000, negotiated timeout = 10000
2026-12-17 02:11:00,000 WARN ClientCnxn: Session 0x1000 for server zk1/10.0.0.1:2181, unexpected error, closing socket connection and attempting reconnect
java.io.IOException: Packet len4194400 is out of range!`,
  ],
  [
    'TLS on one side only',
    'ensemble',
    ['TLS handshake failed', 'PKIX'],
    `2026-12-17 02:11:00,000 WARN ClientCnxn: Session 0x0 for server zk1/10.0.0.1:2281, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.
javax.net.ssl.SSLHandshakeException: PKIX path building failed`,
  ],
  [
    'the server is full',
    'ensemble',
    ['closed the connection before granting a session'],
    `2026-12-17 02:11:00,000 INFO ClientCnxn: Socket connection established to zk1/10.0.0.1:2181, initiating session
2026-12-17 02:11:00,010 INFO ClientCnxn: Unable to read additional data from server sessionid 0x0, likely server has closed socket, closing socket connection and attempting reconnect`,
  ],
];

const curator: Row[] = [
  [
    'no server for a whole timeout',
    'ensemble',
    ['After being suspended for 30 s, the client', 'own clock'],
    `[WARN] 2022-12-28 21:55:58.593 org.apache.zookeeper.ClientCnxn:[1108] - Session 0x1000 for server zk1/10.0.0.1:2181, Closing socket connection.
java.io.IOException: Connection reset by peer
[INFO] 2022-12-28 21:55:58.709 org.apache.curator.framework.state.ConnectionStateManager:[251] - State change: SUSPENDED
[WARN] 2022-12-28 21:56:28.709 org.apache.curator.framework.state.ConnectionStateManager:[308] - Session timeout has elapsed while SUSPENDED. Injecting a session expiration. Elapsed ms: 30000. Adjusted session timeout ms: 30000
[WARN] 2022-12-28 21:56:28.714 org.apache.curator.ConnectionState:[376] - Session expired event received
[INFO] 2022-12-28 21:56:28.720 org.apache.curator.framework.state.ConnectionStateManager:[251] - State change: LOST`,
  ],
  [
    'exceptions show that the process went on trying',
    'ensemble',
    ['no answer in time', '20 s after'],
    `2026-12-17 02:10:00,000 [main-EventThread] INFO  o.a.c.f.s.ConnectionStateManager - State change: SUSPENDED
2026-12-17 02:10:12,000 [Curator-Framework-0] ERROR o.a.c.ConnectionState - Connection timed out for connection string (zk1:2181) and timeout (15000) / elapsed (15012)
2026-12-17 02:10:20,000 [main-EventThread] INFO  o.a.c.f.s.ConnectionStateManager - State change: LOST`,
  ],
  [
    'suspended, and lost later',
    'unknown',
    ['20 s after', 'don’t show which side'],
    `2026-12-17 02:10:00,000 [main-EventThread] INFO  o.a.c.f.s.ConnectionStateManager - State change: SUSPENDED
2026-12-17 02:10:20,000 [main-EventThread] INFO  o.a.c.f.s.ConnectionStateManager - State change: LOST`,
  ],
  [
    'suspended and back',
    'unknown',
    ['was lost.', 'unless a line with LOST is missing', '2.1 s after'],
    `02:10:00.000 INFO ConnectionStateManager - State change: CONNECTED
02:11:00.000 INFO ConnectionStateManager - State change: SUSPENDED
02:11:02.100 INFO ConnectionStateManager - State change: RECONNECTED`,
  ],
];

const ticks = (from: string, to: number) =>
  Array.from(
    { length: to },
    (_, i) => `2026-12-17 02:${from}:${String(i).padStart(2, '0')},500 INFO report page ${i}`,
  ).join('\n');

const kazoo: Row[] = [
  [
    'a heartbeat without an answer',
    'ensemble',
    ['A heartbeat got no answer in time', 'server or the network was silent'],
    `2026-12-17 02:10:00,000 INFO kazoo.client: Zookeeper connection established, state: CONNECTED
2026-12-17 02:11:00,000 WARNING kazoo.client: Connection dropped: outstanding heartbeat ping not received
2026-12-17 02:11:00,000 WARNING kazoo.client: Transition to CONNECTING
2026-12-17 02:11:00,001 INFO kazoo.client: Zookeeper connection lost`,
  ],
  [
    'a busy program stops, and its session is gone when it goes on',
    'client',
    ['95 ms after', 'the session had already expired', 'was paused', 'log is silent before that'],
    `2026-12-17 02:10:00,000 INFO kazoo.client: Zookeeper connection established, state: CONNECTED
${ticks('10', 50)}
2026-12-17 02:11:02,000 WARNING kazoo.client: Connection dropped: socket connection broken
2026-12-17 02:11:02,001 INFO kazoo.client: Zookeeper connection lost
2026-12-17 02:11:02,095 WARNING kazoo.client: Session has expired
2026-12-17 02:11:02,095 INFO kazoo.client: Zookeeper session closed, state: EXPIRED_SESSION`,
  ],
  [
    'a busy program goes on, and its session is gone all the same',
    'unknown',
    ['Your own process was running'],
    `2026-12-17 02:10:00,000 INFO kazoo.client: Zookeeper connection established, state: CONNECTED
${ticks('10', 60)}
2026-12-17 02:11:00,000 WARNING kazoo.client: Connection dropped: socket connection broken
2026-12-17 02:11:00,095 WARNING kazoo.client: Session has expired`,
  ],
  [
    'a server that is down for longer than the session lasts',
    'ensemble',
    ['server was down', 'connection refused', '14 s after'],
    `WARNING 2026-12-17 02:11:00,000 kazoo.client Connection dropped: socket connection broken
INFO 2026-12-17 02:11:00,001 kazoo.client Zookeeper connection lost
INFO 2026-12-17 02:11:00,100 kazoo.client Connecting to 10.0.0.1(10.0.0.1):2181, use_ssl: False
WARNING 2026-12-17 02:11:00,101 kazoo.client Connection dropped: socket connection error: Connection refused
INFO 2026-12-17 02:11:05,100 kazoo.client Connecting to 10.0.0.1(10.0.0.1):2181, use_ssl: False
WARNING 2026-12-17 02:11:05,101 kazoo.client Connection dropped: socket connection error: Connection refused
INFO 2026-12-17 02:11:13,900 kazoo.client Connecting to 10.0.0.1(10.0.0.1):2181, use_ssl: False
WARNING 2026-12-17 02:11:14,000 kazoo.client Session has expired`,
  ],
  [
    'lines without any time don’t show that the expiry came at once',
    'unknown',
    ['don’t show which side'],
    `INFO:kazoo.client:Zookeeper connection established, state: CONNECTED
WARNING:kazoo.client:Connection dropped: socket connection broken
WARNING:kazoo.client:Session has expired`,
  ],
];

const c: Row[] = [
  [
    'it noticed in time',
    'ensemble',
    ['two thirds of its session timeout of 10 s', 'on time'],
    `2026-12-22 14:17:29,606:31978(0x7fccb9f956c0):ZOO_INFO@check_events@2450: session establishment complete on server [10.0.0.1:2181], sessionId=0x1000, negotiated timeout=10000
2026-12-22 14:17:36,272:31978(0x7fccb9f956c0):ZOO_ERROR@handle_socket_error_msg@1643: Socket [10.0.0.1:2181] zk retcode=-7, errno=110(Connection timed out): connection to 10.0.0.1:2181 timed out (exceeded timeout by 3ms)`,
  ],
  [
    'it noticed late',
    'client',
    ['8.1 s late', 'was paused'],
    `2026-12-22 14:17:29,606:31978(0x7fccb9f956c0):ZOO_INFO@check_events@2450: session establishment complete on server [10.0.0.1:2181], sessionId=0x1000, negotiated timeout=10000
2026-12-22 14:18:36,272:31978(0x7fccb9f956c0):ZOO_ERROR@handle_socket_error_msg@1643: Socket [10.0.0.1:2181] zk retcode=-7, errno=110(Connection timed out): connection to 10.0.0.1:2181 timed out (exceeded timeout by 8123ms)
2026-12-22 14:18:36,372:31978(0x7fccb9f956c0):ZOO_ERROR@handle_socket_error_msg@1800: Socket [10.0.0.1:2181] zk retcode=-112, errno=116(Stale file handle): sessionId=0x1000 has expired.`,
  ],
  [
    'it says that it missed its own deadline',
    'client',
    ['was paused for 12 s', 'Exceeded deadline'],
    `2026-12-22 14:17:29,606:1(0x7f):ZOO_INFO@check_events@2450: session establishment complete on server [10.0.0.1:2181], sessionId=0x1000, negotiated timeout=10000
2026-12-22 14:18:36,272:1(0x7f):ZOO_WARN@zookeeper_interest@1570: Exceeded deadline by 12034ms
2026-12-22 14:18:36,273:1(0x7f):ZOO_ERROR@handle_socket_error_msg@1800: Socket [10.0.0.1:2181] zk retcode=-4, errno=112(Host is down): failed while receiving a server response`,
  ],
  [
    'Mesos: the server goes away',
    'unknown',
    ['The server closed the connection'],
    `2014-04-05 06:40:15,000:4625(0x7f84f1ffb700):ZOO_ERROR@handle_socket_error_msg@1721: Socket [127.0.0.1:2181] zk retcode=-4, errno=112(Host is down): failed while receiving a server response
I0405 06:40:15.001369  4645 group.cpp:418] Lost connection to ZooKeeper, attempting to reconnect ...`,
  ],
  [
    'nobody listens',
    'ensemble',
    ['refused'],
    `2026-12-22 14:18:36,272:1(0x7f):ZOO_ERROR@handle_socket_error_msg@1697: Socket [10.0.0.1:2181] zk retcode=-4, errno=111(Connection refused): server refused to accept the client`,
  ],
];

const go: Row[] = [
  [
    'silence that may be anybody’s',
    'unknown',
    ['two thirds of its session timeout of 10 s', 'don’t show which side went silent'],
    `2026/12/22 14:41:07 connected to 127.0.0.1:2181
2026/12/22 14:41:07 authenticated: id=72057597046030337, timeout=10000
2026/12/22 14:41:31 recv loop terminated: failed to read from connection: read tcp 127.0.0.1:51834->127.0.0.1:2181: i/o timeout
2026/12/22 14:41:31 send loop terminated: <nil>`,
  ],
  [
    'the program logs all the time while nothing comes',
    'ensemble',
    ['kept logging'],
    `2026/12/17 02:09:50 Authenticated: id=72057597046030337, timeout=10000
${ticks('10', 60).replaceAll('-', '/').replaceAll(',500', '')}
2026/12/17 02:11:00 Recv loop terminated: err=read tcp 127.0.0.1:51834->127.0.0.1:2181: i/o timeout`,
  ],
  [
    'the server is restarted',
    'ensemble',
    ['server was down', 'connection refused', 'survived'],
    `time="2026-12-17T02:10:00Z" level=info msg="authenticated: id=72057597046030337, timeout=10000"
time="2026-12-17T02:11:00Z" level=info msg="recv loop terminated: EOF"
time="2026-12-17T02:11:00Z" level=info msg="failed to connect to 10.0.0.1:2181: dial tcp 10.0.0.1:2181: connect: connection refused"
time="2026-12-17T02:11:03Z" level=info msg="authenticated: id=72057597046030337, timeout=10000"`,
  ],
];

const others: Row[] = [
  [
    'node-zookeeper-client never notices silence',
    'unknown',
    ['already expired', 'don’t show which side went silent'],
    `{"level":30,"time":1797473400000,"pid":812,"hostname":"w1","msg":"zookeeper state: SYNC_CONNECTED"}
{"level":40,"time":1797473465000,"pid":812,"hostname":"w1","msg":"zookeeper state: DISCONNECTED"}
{"level":40,"time":1797473465080,"pid":812,"hostname":"w1","msg":"zookeeper state: EXPIRED"}`,
  ],
  [
    'ClickHouse waits for an answer',
    'unknown',
    ['A request got no answer in time'],
    `2022.04.16 22:33:09.111091 [ 5508 ] {} <Error> ZooKeeperClient: Code: 999. Coordination::Exception: Operation timeout (no response) for request Remove for path: /clickhouse/tables/9/queue-0001508432 (Operation timeout). (KEEPER_EXCEPTION), Stack trace (when copying this message, always include the lines below):

0. DB::Exception::Exception(std::__1::basic_string<char> const&, int, bool) @ 0xa21a61a in /usr/bin/clickhouse
2022.04.16 22:33:09.211091 [ 5510 ] {} <Warning> t (ReplicatedMergeTreeRestartingThread): ZooKeeper session has expired. Switching to a new session.`,
  ],
  [
    'another session, though nobody says that the first one expired',
    'ensemble',
    ['refused', 'another session id, 30 s after the failure: 0x7d0 instead of 0x3e8'],
    `2026/12/17 02:10:00 authenticated: id=1000, timeout=10000
2026/12/17 02:11:00 recv loop terminated: EOF
2026/12/17 02:11:01 failed to connect to 10.0.0.1:2181: dial tcp 10.0.0.1:2181: connect: connection refused
2026/12/17 02:11:30 authenticated: id=2000, timeout=10000`,
  ],
  [
    'a server ends a session',
    'unknown',
    ['ended session 0x1000 (10.0.0.5:39560)', 'for 5 s', '4.6 s earlier', 'may have exited'],
    `2026-12-22 14:14:51,140 [myid:1] - WARN  [NIOWorkerThread-3:NIOServerCnxn@371] - Unexpected exception
EndOfStreamException: Unable to read additional data from client, it probably closed the socket: address = /10.0.0.5:39560, session = 0x1000
	at org.apache.zookeeper.server.NIOServerCnxn.handleFailedRead(NIOServerCnxn.java:170)
2026-12-22 14:14:55,789 [myid:1] - INFO  [SessionTracker:ZooKeeperServer@628] - Expiring session 0x1000, timeout of 5000ms exceeded`,
  ],
  [
    'a server allows so many connections',
    'ensemble',
    ['refused connections from 10.0.0.5', 'allows 60'],
    `2026-12-22 14:14:51,140 [myid:1] - WARN  [NIOServerCxn.Factory:0.0.0.0/0.0.0.0:2181:NIOServerCnxnFactory@193] - Too many connections from /10.0.0.5 - max is 60`,
  ],
  [
    'a server without a quorum',
    'ensemble',
    ['had no quorum'],
    `2026-12-22 14:14:51,140 [myid:1] - WARN  [NIOWorkerThread-3:NIOServerCnxn@373] - Exception causing close of session 0x0: ZooKeeperServer not running`,
  ],
  [
    'Kafka doesn’t get a connection',
    'unknown',
    ['trying to connect', 'its own timeout may also be too short'],
    `[2026-12-22 14:14:51,140] ERROR Fatal error during KafkaServer startup. Prepare to shutdown (kafka.server.KafkaServer)
kafka.zookeeper.ZooKeeperClientTimeoutException: Timed out waiting for connection while in state: CONNECTING`,
  ],
  [
    'a server waits for its disk',
    'ensemble',
    ['waiting for its disk', 'took 14012ms'],
    `2026-12-22 14:14:51,140 [myid:1] - WARN  [SyncThread:1:FileTxnLog@398] - fsync-ing the write ahead log in SyncThread:1 took 14012ms which will adversely effect operation latency.
2026-12-22 14:14:51,789 [myid:1] - INFO  [SessionTracker:ZooKeeperServer@628] - Expiring session 0x1000, timeout of 10000ms exceeded`,
  ],
  [
    'a server ends sessions at once, perhaps all of one process',
    'unknown',
    ['4 sessions expired at once'],
    ['0x1000', '0x1001', '0x1002', '0x1003']
      .map(
        (id) =>
          `2026-12-22 14:14:55,789 [myid:] - INFO  [SessionTracker:ZooKeeperServer@355] - Expiring session ${id}, timeout of 10000ms exceeded`,
      )
      .join('\n'),
  ],
];

const at = (time: string, text: string) => `2026-12-17 02:${time} ${text}`;
const client = (time: string, text: string) => at(time, `WARN org.apache.zookeeper.ClientCnxn - ${text}`);
const server = (time: string, text: string) =>
  at(time, `[myid:1] - WARN [NIOWorkerThread-1:NIOServerCnxn@371] - ${text}`);
const granted = (time: string, id: string, timeoutMs: number) =>
  client(
    time,
    `Session establishment complete on server zk1/10.0.0.1:2181, session id = ${id}, negotiated timeout = ${timeoutMs}`,
  );
const silence = (time: string, ms: number, id = '0x1000') =>
  client(time, `Client session timed out, have not heard from server in ${ms}ms for session id ${id}`);
const opening = (time: string) => client(time, 'Opening socket connection to server zk1/10.0.0.1:2181.');
const closing = (time: string, exception: string, id = '0x1000') =>
  `${client(time, `Session ${id} for sever zk1/10.0.0.1:2181, Closing socket connection. Attempting reconnect except it is a SessionExpiredException.`)}\n${exception}`;
const hangUp = (time: string, id = '0x1000') =>
  closing(
    time,
    `EndOfStreamException: Unable to read additional data from server sessionid ${id}, likely server has closed socket`,
    id,
  );
const refused = (time: string) => closing(time, 'java.net.ConnectException: Connection refused');
const behind = (time: string, zxid: string) =>
  server(
    time,
    `Refusing session(0x1000) request for client /10.0.0.5:4000 as it has seen zxid 0x300000a1f our last zxid is ${zxid} client must try another server`,
  );
const lines = (...all: (string | string[])[]) => all.flat().join('\n');
const series = (count: number, minute: number, each: (time: string) => string[]) =>
  Array.from({ length: count }, (_, i) => {
    const [minutes, seconds] = [minute + Math.floor(i / 30), 2 * (i % 30)];
    return each(`${minutes}:${String(seconds).padStart(2, '0')},000`);
  }).flat();

const evidence: Row[] = [
  ['nobody has a timeout of 625 s', 'client', ['Most likely'], silence('11:00,000', 416_824)],
  [
    'another client connects while this one is away',
    'unknown',
    ['closed the connection', 'had expired'],
    lines(
      hangUp('11:00,000'),
      granted('11:00,100', '0x2000', 5000),
      client('11:09,000', 'Unable to reconnect to ZooKeeper service, session 0x1000 has expired'),
    ),
  ],
  [
    'a repeated warning is no attempt',
    'unknown',
    ['never established. The session may'],
    lines(series(3, 10, (time) => [at(time, 'WARN ZKSessionWatcher - ZooKeeper client is disconnected.')])),
  ],
  [
    'Go logs the end of the stream on closing, too',
    'unknown',
    ['closes its session'],
    lines(
      series(4, 10, (time) => [
        at(time, `authenticated: id=1${time.slice(3, 5)}, timeout=4000`),
        at(time, 'recv loop terminated: EOF'),
      ]),
    ),
  ],
  [
    'Go is turned away again and again',
    'ensemble',
    ['lost its data', 'over the next 98 s'],
    lines(series(50, 10, (time) => [at(time, 'connected to 10.0.0.1:2181'), at(time, 'authentication failed: EOF')])),
  ],
  [
    'the next session’s timeout shows a pause',
    'client',
    ['more than two thirds of 18 s', 'Logged at 2026-12-17 02:11:00,000'],
    lines(silence('11:00,000', 18_731), granted('11:02,000', '0x2000', 18_000)),
  ],
  [
    'the next session’s timeout shows a silent server',
    'ensemble',
    ['12 s is two thirds of 18 s'],
    lines(silence('11:00,000', 12_005), granted('11:02,000', '0x2000', 18_000)),
  ],
  [
    'the timeout that the next client asks for',
    'client',
    ['more than two thirds of 6 s'],
    lines(
      silence('11:00,000', 6712),
      client('11:02,000', 'Initiating client connection, connectString=zk1:2181 sessionTimeout=6000 watcher=w'),
    ),
  ],
  [
    'another client’s timeout needn’t be this one’s',
    'unknown',
    ['two thirds of 40 s'],
    lines(granted('10:00,000', '0x2000', 6000), silence('11:00,000', 26_670)),
  ],
  [
    'a number near two thirds of a usual timeout decides nothing',
    'unknown',
    ['don’t name its session timeout'],
    silence('11:00,000', 6712),
  ],
  ['an irregular number', 'client', ['Most likely'], silence('11:00,000', 23_558)],
  ['a round number may be an attempt', 'unknown', ['attempt to connect'], silence('11:00,000', 15_003)],
  ['a gap in a busy log', 'client', ['the log has a gap'], lines(ticks('10', 54), silence('11:00,000', 6712))],
  [
    'late, but the process kept logging',
    'unknown',
    ['wasn’t paused as a whole'],
    lines(granted('09:00,000', '0x1000', 10_000), ticks('10', 60), silence('11:00,000', 19_345)),
  ],
  [
    'a pause too short for the silence',
    'ensemble',
    ['two thirds of your session timeout of 90 s'],
    lines(
      granted('09:00,000', '0x1000', 90_000),
      at(
        '10:50,000',
        'WARN JvmPauseMonitor: Detected pause in JVM or host machine (eg GC): pause of approximately 6100ms',
      ),
      silence('11:00,000', 60_010),
    ),
  ],
  [
    'a closed session says nothing of another',
    'client',
    ['more than two thirds'],
    lines(
      granted('10:00,000', '0x2000', 6000),
      client('10:01,000', 'Session: 0x2000 closed'),
      silence('11:00,000', 11_056),
    ),
  ],
  [
    'a pause detector alone',
    'client',
    ['paused for 31 s', '02:10:00'],
    lines(
      at('10:00,000', 'WARN util.Sleeper: We slept 34000ms instead of 3000ms'),
      at('20:00,000', 'WARN util.Sleeper: We slept 9000ms instead of 3000ms'),
    ),
  ],
  [
    'a hang-up after every connection',
    'ensemble',
    ['5 lines', 'jute.maxbuffer'],
    lines(series(5, 10, (time) => [opening(time), granted(time, '0x1000', 10_000), hangUp(time)])),
  ],
  [
    'a long outage, and then a server that turns the client away',
    'ensemble',
    ['3 min 19 s: connection refused and connection dropped', 'lost its data'],
    lines(
      granted('09:00,000', '0x1000', 10_000),
      hangUp('09:59,000'),
      series(50, 10, (time) => [opening(time), refused(time)]),
      series(40, 12, (time) => [opening(time), hangUp(time)]),
    ),
  ],
  [
    'Netty gives the reason first',
    'ensemble',
    ['The connection was refused'],
    lines(
      opening('11:00,000'),
      at(
        '11:00,010',
        "WARN ClientCnxnSocketNetty - future isn't success.\nio.netty.channel.AbstractChannel$AnnotatedConnectException: Connection refused: zk1/10.0.0.1:2281",
      ),
      closing('11:00,020', 'EndOfStreamException: channel for sessionid 0x0 is lost', '0x0'),
    ),
  ],
  [
    'expiries are counted',
    'unknown',
    ['session 0x1030', '3 lines until 2026-12-17 02:30:00,000'],
    lines(
      ['10', '20', '30'].map((minute) =>
        server(`${minute}:00,000`, `Expiring session 0x10${minute}, timeout of 6000ms exceeded`),
      ),
    ),
  ],
];

const named: Row[] = [
  [
    'several clients at the limit',
    'ensemble',
    ['several addresses'],
    lines(['5', '6', '5'].map((host) => server('11:00,000', `Too many connections from /10.0.0.${host} - max is 60`))),
  ],
  [
    'a failed lookup and its exception are one attempt',
    'ensemble',
    ['Check the host name and DNS. Logged'],
    lines(
      client('11:00,000', 'Unable to resolve address: zk1:2181'),
      opening('11:00,010'),
      closing('11:00,020', 'java.net.UnknownHostException: zk1', '0x0'),
    ),
  ],
  [
    'kazoo at a server that requires a login',
    'ensemble',
    ['requires authentication'],
    lines(
      at('11:00,000', 'WARNING kazoo.client Connection dropped: socket connection broken'),
      'kazoo.exceptions.SessionClosedRequireSaslError',
    ),
  ],
  [
    'a missing SASL section is no failed login',
    'unknown',
    ['matters only if'],
    client(
      '11:00,000',
      "SASL configuration failed: javax.security.auth.login.LoginException: No JAAS configuration section named 'Client' was found. Will continue connection to Zookeeper server without SASL authentication, if Zookeeper server allows it.",
    ),
  ],
  [
    'a plain client at a TLS port',
    'ensemble',
    ['expected TLS'],
    lines(
      server('11:00,000', 'Exception caught'),
      'io.netty.handler.ssl.NotSslRecordException: not an SSL/TLS record: 0000002d',
    ),
  ],
  [
    'a large request',
    'ensemble',
    ['1500066 bytes', 'jute.maxbuffer'],
    server('11:00,000', 'Exception causing close of session 0x1000: Len error 1500066'),
  ],
  [
    'HTTP at the client port',
    'ensemble',
    ['HTTP', '“GET ”'],
    server(
      '11:00,000',
      'Close of session 0x0\njava.io.IOException: Len error. A message from /10.0.0.5:4000 with advertised length of 1195725856 is either a malformed message or too large to process (length is greater than jute.maxbuffer=1048575)',
    ),
  ],
  [
    'TLS at a plain port',
    'ensemble',
    ['TLS where'],
    server('11:00,000', 'Exception causing close of session 0x0: Len error 369295617'),
  ],
  [
    'a web server in place of ZooKeeper',
    'ensemble',
    ['“HTTP”', 'address and port'],
    closing('11:00,000', 'java.io.IOException: Packet len1213486160 is out of range!', '0x0'),
  ],
  [
    'a slow disk',
    'ensemble',
    ['disk was slow', 'up to 3.9 s', '2 lines'],
    lines(
      [3932, 1200].map((ms, i) =>
        server(
          `1${i}:00,000`,
          `fsync-ing the write ahead log in SyncThread:2 took ${ms}ms which will adversely effect operation latency.`,
        ),
      ),
    ),
  ],
  ['a server without data', 'ensemble', ['no data at all'], behind('11:00,000', '0x0')],
  ['a server that may be catching up', 'ensemble', ['only catching up'], behind('11:00,000', '0x300000a1b')],
  [
    'a server that stays behind',
    'ensemble',
    ['after 9 min', 'lost data'],
    lines(behind('11:00,000', '0x1000002'), behind('20:00,000', '0x1000004')),
  ],
  [
    'a read-only server isn’t behind',
    'ensemble',
    ['read-only mode'],
    server('11:00,000', 'Refusing session request for not-read-only client /10.0.0.5:4000'),
  ],
  [
    'a server’s pause isn’t the client’s',
    'ensemble',
    ['server or the network was silent', 'server’s process was paused'],
    lines(
      granted('10:00,000', '0x1000', 10_000),
      silence('11:00,000', 6668),
      server('11:00,500', 'Detected pause in JVM or host machine (eg GC): pause of approximately 7000 ms'),
    ),
  ],
  [
    'Hadoop',
    'unknown',
    ['session is gone'],
    at('11:00,000', 'INFO ha.ActiveStandbyElector: Session expired. Entering neutral mode and rejoining...'),
  ],
  [
    'Flink',
    'unknown',
    ['connection to ZooKeeper was lost'],
    at('11:00,000', 'WARN LeaderRetrievalDriver - Connection to ZooKeeper suspended, waiting for reconnection.'),
  ],
];

const cAttempt = (errno: string) =>
  `2026-12-22 14:18:36,272:1(0x7f):ZOO_ERROR@handle_socket_error_msg@1697: Socket [10.0.0.1:2181] zk retcode=-4, errno=${errno}: server refused to accept the client`;
const unresolved = (host: string, exception = 'java.nio.channels.UnresolvedAddressException') =>
  `${client('11:00,000', `Session 0x0 for server ${host}/<unresolved>:2181, unexpected error, closing socket connection and attempting reconnect`)}\n${exception}`;

const attempts: Row[] = [
  ['C, no route', 'ensemble', ['no route', 'a host that is down'], cAttempt('113(No route to host)')],
  ['C, no network, in French', 'ensemble', ['no route'], cAttempt('101(Le réseau n’est pas accessible)')],
  ['C, a timeout', 'ensemble', ['didn’t answer in time'], cAttempt('110(Connection timed out)')],
  ['C, a timeout, in Spanish', 'ensemble', ['didn’t answer in time'], cAttempt('110(Expiró el tiempo de conexión)')],
  ['C, refused, in Spanish', 'ensemble', ['nothing was listening'], cAttempt('111(Conexión rehusada)')],
  ['C, refused, on macOS', 'ensemble', ['nothing was listening'], cAttempt('61(Connection refused)')],
  ['C, another error', 'unknown', ['trying to connect, and failed'], cAttempt('115(Operation now in progress)')],
  ['Java, an unresolved IP address', 'unknown', ['needs no DNS', '3.4 client'], unresolved('127.0.0.1')],
  [
    'Java, localhost can’t be canonicalized',
    'unknown',
    ['needs no DNS', '3.4 client'],
    unresolved(
      'localhost',
      "java.lang.IllegalArgumentException: Unable to canonicalize address localhost/<unresolved>:2181 because it's not resolvable",
    ),
  ],
  ['Java, an unresolved name', 'ensemble', ['host name and DNS', '3.4 client'], unresolved('zk1')],
  ['Java, a name that ends in localhost', 'ensemble', ['host name and DNS'], unresolved('zk.localhost')],
  [
    'Go, an empty host',
    'ensemble',
    ['wrong address or port'],
    '2014/07/25 19:02:19 Failed to connect to :2181: dial tcp :2181: connection refused',
  ],
];

describe.each(Object.entries({ java, curator, kazoo, c, go, others, evidence, named, attempts }))('%s', (_, rows) => {
  test.each(rows)('%s: %s', (_title, whose, says, log) => {
    const found = verdict(log)!;
    const places = summariseLogs(read(log))!.items.map(({ where }) => where);
    expect([found.text, ...places].join(' ')).toSatisfy(
      (text: string) => says.every((part) => text.includes(part)),
      says.join(' | '),
    );
    expect(found.whose).toBe(whose);
  });
});

test.each([
  [
    'nothing was lost',
    'INFO ClientCnxn: Session establishment complete on server zk1, sessionid = 0x1000, negotiated timeout = 6000',
  ],
  ['a database refuses', '2026-12-17 02:11:04,123 ERROR pool - java.net.ConnectException: Connection refused'],
  ['it closed its session', '2026-12-17 02:11:04,123 INFO kazoo.client: Zookeeper session closed, state: CLOSED'],
])('%s: there is nothing to judge', (_, log) => {
  expect(verdict(log)).toBeUndefined();
});

test.each([
  'ERROR shop.Checkout - charge failed: java.net.SocketTimeoutException: Read timed out',
  'ERROR failed to connect to db:5432: dial tcp 10.0.0.9:5432: connect: connection refused',
  'WARN redis: connection state DISCONNECTED',
  'ERROR neo4j.exceptions.SessionExpiredError: defunct connection',
  'ERROR o.a.c.http11.Http11Processor - javax.net.ssl.SSLHandshakeException: bad_certificate',
  'ERROR NetworkClient - SASL authentication failed: invalid credentials',
  'ERROR java.io.IOException: No space left on device',
])('another program’s line isn’t diagnosed: %s', (line) => {
  const logs = read(at('11:00,000', line));
  expect(logs[0]!.judgement).toBeUndefined();
  expect(whyNoDiagnosis(logs)).toContain('recognises none of these lines');
  expect(verdict(lines(granted('10:00,000', '0x1000', 6000), at('11:00,000', line)))).toBeUndefined();
});

test.each(['Curator connection state LOST after an upgrade', 'ZooKeeper session expired under load'])(
  'a title isn’t a log: %s',
  (title) => expect(verdict(title)).toBeUndefined(),
);

test('a sudden expiry alone isn’t blamed on a pause', () => {
  const { whose, text } = verdict(
    lines(
      granted('10:00,000', '0x1000', 30_000),
      client(
        '15:00,000',
        'Unable to read additional data from server sessionid 0x1000, likely server has closed socket',
      ),
      client('15:00,400', 'Unable to reconnect to ZooKeeper service, session 0x1000 has expired'),
    ),
  )!;
  expect(whose).toBe('unknown');
  expect(text).toMatch(/Possible causes include a pause.*another client that closed the session/);
});

test('a paused client isn’t said to have searched for a server', () => {
  const since393 = client(
    '11:00,001',
    'Session 0x1000 for server zk1, Closing socket connection. Attempting reconnect except it is a SessionExpiredException or SessionTimeoutException.',
  );
  const { text } = verdict(lines(granted('10:00,000', '0x1000', 6000), silence('11:00,000', 12_643), since393))!;
  expect(text).toContain('was paused');
  expect(text).not.toContain('Attempts');
});

test.each([
  ['no-break spaces', (log: string) => log.replaceAll(' ', '\u00a0')],
  ['a byte order mark', (log: string) => `\ufeff${log}`],
  ['colours', (log: string) => log.replaceAll('WARN', '\u001b[33mWARN\u001b[0m')],
])('%s change nothing', (_, save) => {
  const log = lines(granted('10:00,000', '0x1000', 6000), silence('11:00,000', 9152));
  expect(verdict(save(log))).toEqual(verdict(log));
});

test('a request that the server doesn’t implement explains the hang-up', () => {
  const log = lines(
    client('15:00,000', 'Unable to read additional data from server sessionid 0x1000, likely server has closed socket'),
    'org.apache.zookeeper.KeeperException$UnimplementedException: KeeperErrorCode = Unimplemented for /jobs',
  );
  expect(verdict(log)?.text).toMatch(/^The server doesn’t support a request.*older than the client library/);
});

test('a full disk is recognised in a server’s log that has no myid', () => {
  const log = lines(
    '2026-12-17 03:11:14,098 - ERROR [SyncThread:0:SyncRequestProcessor@151] - Severe unrecoverable error, exiting',
    'java.io.IOException: No space left on device',
  );
  expect(verdict(log)?.text).toContain('no space was left');
});

test('kazoo’s “Connection dropped” doesn’t show that there ever was a connection', () => {
  expect(verdict('Connection dropped: socket connection error: Bad handle')?.text).toContain('or never established');
});

test('a port that has granted a session isn’t suspected of being wrong', () => {
  const { text } =
    verdict(`Session establishment complete on server zk1/10.0.0.1:2181, session id = 0x1000, negotiated timeout = 6000
Unable to read additional data from server sessionid 0x1000, likely server has closed socket`)!;
  expect(text).toContain('too new for the server');
  expect(text).not.toContain('wrong port');
});

describe('a clean shutdown', () => {
  const eof = 'Unable to read additional data from server sessionid 0x1000, likely server has closed socket';
  const thrown = 'An exception was thrown while closing send thread for session 0x1000';
  const shutdowns = Object.entries({
    'Java 3.8': [`${thrown}.\nEndOfStreamException: ${eof}`, 'Session: 0x1000 closed'],
    'Java 3.4': [`${thrown} : ${eof}`],
    Netty: [`${thrown}.\nEndOfStreamException: channel for sessionid 0x1000 is lost`],
    'a pending request': ['Session: 0x1000 closed', 'KeeperErrorCode = Session expired for /a'],
    Curator: ['backgroundOperationsLoop exiting', 'KeeperErrorCode = ConnectionLoss for /a'],
    Kafka: ['[ZooKeeperClient Kafka server] Closing.', eof],
    kazoo: ['kazoo.client Closing connection to zk1:2181', 'kazoo.client Connection dropped: socket connection broken'],
    C: ['Closing zookeeper sessionId=0x1000', 'zk retcode=-4, errno=112(Host is down): failed while receiving'],
    Go: ['closing zk connection', 'recv loop terminated: EOF'],
    Node: ['closing the ZooKeeper client', 'zookeeper state: DISCONNECTED'],
  }).map(([name, texts]) => [name, texts.map((text) => at('30:00,000', `INFO ${text}`))] as const);
  const start = granted('09:00,000', '0x1000', 300_000);
  const outage = [start, hangUp('10:00,000'), refused('13:58,000'), granted('14:00,000', '0x1000', 300_000)];

  test.each(shutdowns)('is no failure, and hides none: %s', (_, shutdown) => {
    expect(verdict(lines(shutdown))).toBeUndefined();
    expect(verdict(lines(start, shutdown))).toBeUndefined();
    expect(verdict(lines(outage, shutdown))?.text).toMatch(/refused.*4 min after/);
  });

  test('that can’t be told from a hang-up hides no outage', () => {
    expect(verdict(lines(outage, at('30:00,000', 'recv loop terminated: EOF')))?.text).toContain('refused');
  });

  test('of several Go sessions in turn is no outage', () => {
    expect(verdict(lines(series(3, 10, (time) => [at(time, 'recv loop terminated: EOF')])))?.whose).toBe('unknown');
  });

  test('of one session excuses no other', () => {
    const log = lines(start, client('10:00,000', 'Session: 0x2000 closed'), hangUp('10:00,100'));
    expect(verdict(log)?.text).toMatch(/^The server closed the connection/);
  });
});

test('a long outage over Netty lists every refusal, also between a server’s lines', () => {
  const lost = (time: string) => closing(time, 'EndOfStreamException: channel for sessionid 0x1000 is lost');
  const attempt = (time: string) => [
    opening(time),
    client(time, "future isn't success.\njava.net.ConnectException: Connection refused"),
    lost(time),
  ];
  const other = server(
    '09:30,000',
    'Established session 0x2000 with negotiated timeout 6000 for client /10.0.0.9:5000',
  );
  const log = lines(granted('09:00,000', '0x1000', 18_000), other, lost('09:58,000'), series(144, 10, attempt));
  expect(summariseLogs(read(log))).toMatchObject({
    headline: 'The connection dropped and new ones were refused, which suggests that a server was down.',
    items: [
      { says: 'Connection dropped.', where: 'app at 2026-12-17 02:09:58,000' },
      { says: 'Connection refused.', where: 'app at 2026-12-17 02:10:00,000; 144 lines until 2026-12-17 02:14:46,000' },
    ],
  });
});

test('many logs get the worst as the headline, and a short list', () => {
  const files = Array.from({ length: 50 }, (_, i) => ({
    name: `p${i}`,
    file: `p${i}/app.log`,
    lines: () => [silence('11:00,000', 6_702_815 + i)],
  }));
  const { detail, items } = summariseLogs(diagnoseLogs(files))!;
  expect(detail).toMatch(/1 h 52 min.*See p49\/app\.log/);
  expect(items).toHaveLength(2);
  expect(items[1]!.where).toContain('one of 49');
});

test.each(['Notification time out: 3200', 'Connection broken for id 3, my id = 1, error ='])(
  '%s is about an election',
  (text) => {
    expect(verdict(server('11:00,000', text))?.text).toContain('election');
  },
);

test.each(['\x1b(B\x1b[m', '\x1b]0;job\x07', '\x1b]8;;file:a\x1b\\', '\x1b[?25l', '\x1b[38:5:1m', '\x1b7', '\b\x07'])(
  '%j is stripped from text and JSON',
  (escape) => {
    const message = `Unable to load database on disk${escape} now`;
    for (const log of [message, JSON.stringify({ message })]) expect(verdict(log)?.text).toContain('on disk now”');
  },
);

describe('a Curator that gives up', () => {
  const silent = `2026-04-02 10:00:06,000 WARN Client session timed out, have not heard from server in 6003ms for session id 0x1a`;
  const state = (second: number, name: string) => `2026-04-02 10:00:${second},200 INFO State change: ${name}`;
  const injects = (second: number) =>
    `2026-04-02 10:00:${second},101 WARN Session timeout has elapsed while SUSPENDED. Injecting a session expiration. Elapsed ms: 9001. Adjusted session timeout ms: 9000`;
  const says = (...lines: string[]) => verdict(lines.join('\n'))!.text;

  test('was without contact for the silence and the time suspended together', () => {
    expect(says(silent, injects(15))).toContain('suspended for 9 s, which makes 15 s without contact');
  });

  test('has no time without contact unless the log shows the silence that suspended it', () => {
    expect(says(injects(15))).not.toContain('without contact');
    expect(says(silent, injects(50))).not.toContain('without contact');
    expect(says('Session timeout has elapsed while SUSPENDED')).not.toContain('without contact');
  });

  test('may be stuck if it keeps injecting an expiry without reaching LOST', () => {
    const lines = [silent, injects(15), injects(24), injects(33)];
    expect(says(...lines)).toContain('3 times in 18 s, but the log doesn’t show it reaching LOST');
    expect(says(...lines, state(33, 'LOST'))).not.toContain('stuck');
  });
});

test.each(['Operation timeout, path: /log', 'Coordination error: Operation timeout, path /log'])(
  'ClickHouse’s "%s" is a request without an answer',
  (words) => {
    expect(verdict(`2026.04.02 10:00:00.000100 [ 41 ] {} <Error> Coordination::Exception: ${words}`)?.text).toContain(
      'request',
    );
  },
);

test('zkclient’s timeout is not taken for a shutdown', () => {
  const log = `[2026-04-02 10:00:06,000] INFO Session: 0x1a closed (org.apache.zookeeper.ZooKeeper)
[2026-04-02 10:00:06,010] FATAL Fatal error during KafkaServer startup (kafka.server.KafkaServer)
org.I0Itec.zkclient.exception.ZkTimeoutException: Unable to connect to zookeeper server 'zk:2181' with timeout of 6000 ms`;
  expect(verdict(log)?.text).toContain('gave up waiting for a connection');
});
