import type { Guide } from './guide.ts';

export const sessionGuide: Guide = {
  title: 'ZooKeeper session',
  subtitle: 'What your code should do in each state. Events have their Java names.',
  states: [
    {
      path: 'connecting',
      words: 'No session yet. Wait while the client tries each server in turn.',
      place: { row: 0, x: 12, width: 238 },
    },
    {
      path: 'connected',
      words: 'Requests work. Pings keep the session alive, if the server can reach its leader.',
      code: ['event: SyncConnected'],
      place: { row: 1, x: 12, width: 238 },
    },
    {
      path: 'suspended',
      words: 'The session may have expired, or not. Pause work that needs a lock, while the client reconnects.',
      code: ['event: Disconnected'],
      place: { row: 1, x: 436, width: 216 },
    },
    {
      path: 'expired',
      words: 'Ephemeral znodes, locks and watches are gone. Open a new session, and recreate them.',
      code: ['event: Expired'],
      isFailure: true,
      place: { row: 2, x: 436, width: 216 },
    },
    {
      path: 'authFailed',
      words: 'Every request fails. Fix the credentials, and start a new client.',
      code: ['event: AuthFailed'],
      isFailure: true,
      place: { row: 2, x: 196, width: 180 },
    },
    {
      path: 'closing',
      words: 'The server ends the session, and deletes its ephemeral znodes.',
      place: { row: 2, x: 12, width: 164 },
    },
    { path: 'closed', words: 'The client can’t be used again.', place: { row: 3, x: 12, width: 640 } },
  ],
  arrows: [
    {
      from: 'connecting',
      to: 'connected',
      on: ['received [accepts]'],
      heading: 'a server grants a session',
      route: { x: 131, width: 300 },
    },
    {
      from: 'connected',
      to: 'suspended',
      on: ['disconnected', 'after readTimeout [minds]'],
      heading: 'the connection drops',
      words: 'or is silent for 2/3 of the session timeout',
    },
    {
      from: 'suspended',
      to: 'connected',
      on: ['received [accepts]'],
      heading: 'it reconnects in time',
      words: 'with the same session and ephemeral znodes',
    },
    {
      from: 'suspended',
      to: 'expired',
      on: ['received [refuses]', 'after patience'],
      heading: 'it reconnects too late',
      words: 'after the session timeout (some clients give up by their own clock)',
      route: { x: 480, width: 165 },
    },
    {
      from: 'expired',
      to: 'connecting',
      on: ['always [canOpenAnother]'],
      heading: 'a new session',
      words: 'Curator and kazoo open it for you; with others, start a new client',
      route: { x: 672, width: 400, label: 'above' },
    },
    {
      from: 'connected',
      to: 'authFailed',
      on: ['received [deniesUs]'],
      heading: 'the login is denied',
      route: { x: 226, width: 130 },
    },
    { from: 'connected', to: 'closing', on: ['close'], heading: 'you close it', route: { x: 94, width: 110 } },
    {
      from: 'closing',
      to: 'closed',
      on: ['received [endsSession]', 'disconnected', 'after readTimeout'],
      heading: 'the server confirms',
      words: 'or can’t be reached',
      route: { x: 94, width: 150 },
    },
    { from: 'authFailed', to: 'closed', on: ['close'], heading: 'you close it', route: { x: 286, width: 110 } },
    { from: 'expired', to: 'closed', on: ['close'], heading: 'you close it', route: { x: 480, width: 110 } },
  ],
  omissions: [
    {
      words: 'closing it while connecting or suspended',
      arrows: [
        ['connecting', 'closed'],
        ['suspended', 'closed'],
      ],
    },
    { words: 'giving up while connecting', arrows: [['connecting', 'expired']] },
  ],
};
