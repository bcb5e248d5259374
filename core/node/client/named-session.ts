import type { Request } from '../../zk/messages.ts';
import { nameAnnouncement } from '../wire/client-name.ts';
import { base64 } from './arguments.ts';
import type { ClientSession } from './session.ts';

/**
 * Announces a client's name, now and in each later session.
 *
 * @returns a session whose recipes write the name into their contenders' znodes, as kazoo's do. It resolves when the
 * announcement is answered or lost, so a fault can use the name at once.
 */
export async function namedSession(session: ClientSession, name: string): Promise<ClientSession> {
  const announce = () => new Promise((resolve) => session.submit(nameAnnouncement(name), {}, resolve));
  // The first goes ahead of requests that wait for the next session. The second replaces one that was lost.
  session.on('expired', () => void announce());
  session.on('connected', () => void announce());
  await announce();
  return {
    ...session,
    submit: (request, options, onReply) => session.submit(withContenderName(request, name), options, onReply),
  };
}

/** Puts a client's name into the znode that a recipe's request adds to a queue, where `who` and `open` look for it. */
export function withContenderName(request: Request, name: string | undefined): Request {
  const isContender = request.op === 'create2' && request.mode === 'ephemeralSequential';
  return isContender && name !== undefined ? { ...request, data: base64(name) } : request;
}
