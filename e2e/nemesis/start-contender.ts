import { faultProxy, type FaultProxy } from '../../core/node/live/fault-proxy.ts';
import { readConnectString } from '../../core/node/wire/servers.ts';
import type { Program } from './programs.ts';
import { runProgram, type Running, type Saying } from './run-program.ts';

/** A client in a process of its own, with a way to each server that can be broken. */
export interface Contender {
  who: string;
  /** One for each server. */
  ways: readonly FaultProxy[];
  /** Its process; another one after each restart. */
  running: Running;
  restart: () => Promise<void>;
  /** Ends it at once, if it has not. */
  stop: () => Promise<void>;
}

/** @param hear as `runProgram` has it. */
export async function startContender(
  program: Program,
  hosts: readonly string[],
  hear: (saying: Saying) => string | undefined,
): Promise<Contender> {
  const ways = await Promise.all(readConnectString(hosts.join(',')).servers.map((server) => faultProxy(server)));
  const connectString = ways.map(({ address }) => `${address.host}:${address.port}`).join(',');
  const run = () => runProgram(program, connectString, hear);
  const contender: Contender = {
    who: program.who,
    ways,
    running: run(),
    restart: () => (restarted = restarted.then(again)),
    async stop() {
      await end();
      await Promise.all(ways.map((way) => way.close()));
    },
  };
  /** One at a time, or a process would be forgotten. */
  let restarted = Promise.resolve();
  async function again(): Promise<void> {
    await end();
    contender.running = run();
  }
  async function end(): Promise<void> {
    contender.running.kill('SIGKILL');
    await contender.running.ended;
  }
  return contender;
}
