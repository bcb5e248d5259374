/** What every way to start a ZooKeeper takes and returns. */
import type { JvmOptions } from './run-jvm.ts';

export interface RunningZooKeeper {
  hostPort: string;
  /** As it names itself: `3.8.0`. */
  version: string;
  from: string;
  /** Of the JVM, where it is ours and not in a container. */
  pid?: number;
  /** SIGKILL is a crash, SIGSTOP a silence. Absent for a server that is somebody else's. */
  kill?: (signal: NodeJS.Signals) => void;
  /** Ends it and removes its data; does nothing to a server that is somebody else's. */
  stop: () => Promise<void>;
}

export interface Settings extends Pick<JvmOptions, 'properties' | 'optimized'> {
  /** Lines of its zoo.cfg, such as `reconfigEnabled`; those that it does not know become properties `zookeeper.…`. */
  config?: Readonly<Record<string, string | number | boolean>>;
}
