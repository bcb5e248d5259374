import type { TermId } from '../kit/story/glossary.ts';

/** A common false belief about networks, as the glossary lists it. */
export interface Fallacy {
  id: 'reliable' | 'latency' | 'bandwidth' | 'secure' | 'topology' | 'administrator' | 'cost' | 'homogeneous';
  believed: string;
  /** What is true instead. It must not answer a lesson's question. */
  rebuttal: string;
  /** The label of the switch that makes it false. */
  fault: string;
  /** What its figure shows. */
  captions: readonly [whileTrue: string, whileFalse: string];
  remedy: string;
  /** The id of the lesson that teaches the remedy, or comes nearest to it. */
  lesson: string;
  terms: readonly TermId[];
}

/**
 * In the order given by L. Peter Deutsch and others at Sun Microsystems (1994); the last one is James Gosling's. Don't
 * reorder them: those that a reader has made false are stored by index.
 */
export const fallacies: readonly Fallacy[] = [
  {
    id: 'reliable',
    believed: 'The network is reliable.',
    rebuttal: 'Any message can be lost, delayed or delivered twice.',
    fault: 'Cut the wire',
    captions: ['Every call gets an answer.', 'No answer, and no error either. The threads wait for their timeouts.'],
    remedy: 'Keep timeouts short, and make a call safe to repeat before you retry it.',
    lesson: 'did-it-happen',
    terms: ['partition', 'timeout', 'idempotent'],
  },
  {
    id: 'latency',
    believed: 'Latency is zero.',
    rebuttal: 'Every remote call takes time, and some take far longer than the rest.',
    fault: 'Move the service far away',
    captions: [
      'The service is next door, so a few threads are enough.',
      'The service is as fast as before, but the threads are all waiting for the wire.',
    ],
    remedy: 'Make fewer round trips: batch calls, or keep a copy nearby. Give each request a deadline.',
    lesson: 'latency-aware-cache',
    terms: ['deadline', 'stale'],
  },
  {
    id: 'bandwidth',
    believed: 'Bandwidth is infinite.',
    rebuttal: 'Every link and every server has a limit, and you share it with others.',
    fault: 'Send ten times the bytes',
    captions: [
      'The link has room to spare, so no message waits.',
      'The same number of messages, each ten times as large. They queue for the link.',
    ],
    remedy: 'Send less: page, compress, or send only what changed. Limit how much is under way at once.',
    lesson: 'timing-not-load',
    terms: ['throttle', 'bulkhead'],
  },
  {
    id: 'secure',
    believed: 'The network is secure.',
    rebuttal: 'Others can reach your servers, too. Without ACLs, any ZooKeeper client may delete your znodes.',
    fault: 'Let a stranger in',
    captions: ['Ana lists herself in ZooKeeper, and stays listed.', 'A stranger deletes her entry. Nobody tells her.'],
    remedy: 'Authenticate clients, set ACLs and use TLS. Watch your own entry, so that you notice when it goes.',
    lesson: 'registration',
    terms: ['znode'],
  },
  {
    id: 'topology',
    believed: 'Topology doesn’t change.',
    rebuttal: 'Servers come, go and change roles while your program runs.',
    fault: 'Replace the server',
    captions: [
      'The app looked up its server once, at startup.',
      'The new server is up. The app still calls the old address.',
    ],
    remedy: 'Look servers up by name or in a registry, and again whenever that changes or a call fails.',
    lesson: 'lost-watch',
    terms: ['ensemble', 'leader'],
  },
  {
    id: 'administrator',
    believed: 'There is one administrator.',
    rebuttal: 'Somebody else configures the servers, the proxies and the firewall, and may not tell you.',
    fault: 'Let ops cap the timeout',
    captions: [
      'Ana asked for a 12 s session, so it survives her 5 s pause.',
      'The server granted only 4 s. The same pause ends her session.',
    ],
    remedy: 'Read the timeout that the server granted, and be ready for your session to expire.',
    lesson: 'session',
    terms: ['session'],
  },
  {
    id: 'cost',
    believed: 'Transport cost is zero.',
    rebuttal: 'Each call costs CPU time and money at both ends, whether or not it was needed.',
    fault: 'Count the time for decoding',
    captions: [
      'The work itself keeps about half of the workers busy.',
      'Decoding a call takes longer than the work. Now the workers can’t keep up.',
    ],
    remedy: 'Make fewer calls: watch instead of polling, and put retries on a budget.',
    lesson: 'retry-storm',
    terms: ['watch', 'retry-budget'],
  },
  {
    id: 'homogeneous',
    believed: 'The network is homogeneous.',
    rebuttal: 'Clients of one service differ in language, version and defaults.',
    fault: 'Give Bo another library',
    captions: [
      'Both sessions expire. The library opens new ones, and both are listed again.',
      'Same code, but Bo’s library opens no new session. Only Ana comes back.',
    ],
    remedy: 'Don’t rely on a library’s defaults. Handle an expired session yourself, and test each client.',
    lesson: 'registration',
    terms: ['client-library'],
  },
];
