/**
 * The tables against three servers of Apache ZooKeeper, put to the one that leads and to one that follows.
 *
 * Those of 3.8.0 now and then leave a request unanswered for ever (compare ZOOKEEPER-4537). A conversation that meets
 * with such a silence is begun again with three fresh servers, and that is counted.
 */
import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { javaZooKeeper } from '../../../e2e/servers/own-zookeeper.ts';
import { announce } from '../../../e2e/servers/finding.ts';
import { startEnsemble, type RunningEnsemble } from '../../../e2e/servers/start-ensemble.ts';
import { needs } from '../../../e2e/suite/needs.ts';
import { sampleOf } from '../../../e2e/suite/sampled.ts';
import type { Conversation, Step } from './fixtures/conversation.ts';
import { converse } from './fixtures/converse.ts';
import { dialTcp } from './fixtures/dial-tcp.ts';
import { requestTable } from './fixtures/request-table.ts';

const forEnsembles = requestTable.filter(({ aloneOnly }) => aloneOnly === undefined);
const patienceMs = 5_000;
const mostSilences = 3;
/** Fast ticks, with the session timeouts of slow ones, and patience with servers that share a slow machine. */
const start = {
  servers: 3,
  tickTimeMs: 500,
  config: { minSessionTimeout: 4_000, maxSessionTimeout: 40_000, initLimit: 60, syncLimit: 20 },
} as const;

describe.each(['leader', 'follower'] as const)('the %s of three servers', needs(javaZooKeeper), (mode) => {
  const silent: string[] = [];
  let ensemble: RunningEnsemble;
  beforeAll(async () => {
    ensemble = await startEnsemble(start);
  });
  afterAll(async () => {
    await ensemble.stop();
    if (silent.length > 0) announce(`a ${mode} of three fell silent ${silent.length} times: ${silent.join('; ')}`);
  });

  async function address(): Promise<string> {
    const leader = await ensemble.leader();
    return (mode === 'leader' ? leader : ensemble.members.find((member) => member !== leader)!).hostPort;
  }

  async function put(conversation: Conversation): Promise<Step[]> {
    for (;;) {
      try {
        return await converse(conversation, dialTcp(await address(), patienceMs));
      } catch (error) {
        if (!/says nothing/.test((error as Error).message)) throw error;
        silent.push(conversation.title);
        if (silent.length > mostSilences) throw error;
        await ensemble.stop();
        ensemble = await startEnsemble(start);
      }
    }
  }

  test.each(sampleOf(forEnsembles, 12))('$title', async (conversation) => {
    const steps = await put(conversation);
    if (isDeepStrictEqual(steps, conversation.steps)) return;
    // Rarely, a server of three answers by what it had before the last change. If it does so again, it is another answer.
    announce(`a ${mode} of three gave another answer, and is asked once more: ${conversation.title}`);
    await ensemble.stop();
    ensemble = await startEnsemble(start);
    expect(await put(conversation)).toEqual(conversation.steps);
  });
});
