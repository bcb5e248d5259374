/** Tells the lines of a stack trace apart, in Java, Python, JavaScript and Go. */

/**
 *   start       Python's `Traceback`, which comes before the frames and their exception
 *   exception   names an exception
 *   cause       names another exception of the same chain, or says that one follows
 *   frame       a frame, or any other indented line
 */
export type StackLine = 'start' | 'exception' | 'cause' | 'frame';

const exception = /^\s*[\w$.]*(?:[Ee]xception|Error)[\w$.]*(?: \[\w+\])?(?::|\s*$)/;
const cause = /^\s*(?:Caused by|Suppressed|\[cause\]): /;
const pythonChain = /^\s*(?:During handling of the above exception|The above exception was the direct cause)/;
/** A collector's timestamp leaves one space before each line, and some collectors remove the indentation. */
const frame = /^(?:\s{2}|\s?\t| ?at \S.*(?:\)|\]|:\d+)$| ?File ".*", line \d)/;

/** A fast pre-filter for the first line of a stack trace. */
export const mayStartStack = /xception|Error|Traceback|^\s+at /;

/** @param line without its timestamp. */
export function stackLineOf(line: string): StackLine | undefined {
  if (/^\s*Traceback \(most recent call last\)/.test(line)) return 'start';
  if (cause.test(line) || pythonChain.test(line)) return 'cause';
  if (exception.test(line)) return 'exception';
  return frame.test(line) ? 'frame' : undefined;
}

export const announcesCause = (line: string): boolean => pythonChain.test(line);

/** By package, since a program's own class or folder may be named “curator” too. Java packages may be shaded. */
const clientPackages =
  /org\.apache\.(?:zookeeper\.(?!server\.)|curator\.)|\.zkclient\.|\bkafka\.(?:zk|zookeeper)\.|[/\\]kazoo[/\\]|node_modules[/\\](?:node-zookeeper-client|zookeeper)[/\\]|go-zookeeper\/zk/;

/** @returns whose code a frame is in, if that is ZooKeeper's or a client library's. */
export function zooKeeperCodeIn(frameLine: string): 'client' | 'server' | undefined {
  if (frameLine.includes('org.apache.zookeeper.server.')) return 'server';
  return clientPackages.test(frameLine) ? 'client' : undefined;
}
