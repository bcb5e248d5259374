/** What recipe-link.ts needs to know about a machine. Requests go by their purpose, and states by their top-level name. */

import type { ErrorName } from '../../zk/errors.ts';

export interface RequestRule {
  /** The errors that the machine takes as an answer. */
  expects: readonly ErrorName[];
  /** Whether the machine ignores its reply, and goes by that of the request after it. */
  prepares?: true;
  /** For that later request: whether its reply may be a mere effect of a failed preparation. */
  dependsOnPreparation?: (error: ErrorName | null) => boolean;
  /** Whether it creates the recipe's own znode. */
  creates?: true;
  /** Whether its reply can make the client a holder. */
  grants?: true;
  /** The event that makes the machine repeat it, if a ConnectionLoss isn't enough. */
  repeatedBy?: 'connected' | 'attend' | 'revoke';
}

export interface StateRule {
  /** How it relies on the session. */
  role?: 'waiter' | 'holder';
  /** The requests whose errors the machine would pass on to nobody, and what their failure means. */
  mustSucceed?: { requests: readonly string[]; problem: string };
}

export interface RecipeRules {
  requests: Readonly<Record<string, RequestRule>>;
  states: Readonly<Record<string, StateRule>>;
  /** The state in which the call itself still fails, as long as the recipe has held nothing. Later, a lasting refusal there ends the recipe. */
  starting?: string;
}

const onZnode: RequestRule = { expects: ['NoNode'] };
const create: RequestRule = { expects: ['NoNode', 'NodeExists'] };
const createAncestor: RequestRule = { ...create, prepares: true };
const createParent: RequestRule = { expects: ['NodeExists'], dependsOnPreparation: (error) => error === 'NoNode' };

export const lockRules: RecipeRules = {
  requests: {
    enter: { ...onZnode, creates: true },
    'make-above': createAncestor,
    'make-parent': createParent,
    sync: { ...onZnode, prepares: true },
    seek: { ...onZnode, dependsOnPreparation: () => true },
    recognise: onZnode,
    list: { ...onZnode, grants: true },
    watch: onZnode,
    revoke: { ...onZnode, repeatedBy: 'revoke' },
    attend: { ...onZnode, repeatedBy: 'attend' },
    look: { ...onZnode, repeatedBy: 'attend' },
    verify: { ...onZnode, grants: true, repeatedBy: 'connected' },
    leave: onZnode,
  },
  states: {
    queued: { role: 'waiter', mustSucceed: { requests: ['revoke'], problem: 'can’t revoke' } },
    held: { role: 'holder', mustSucceed: { requests: ['attend', 'look'], problem: 'can’t watch' } },
    doubtful: { role: 'holder', mustSucceed: { requests: ['verify'], problem: 'can’t confirm' } },
    releasing: { mustSucceed: { requests: ['leave'], problem: 'can’t release' } },
    cleaning: {
      mustSucceed: { requests: ['seek', 'leave'], problem: 'can’t leave the queue for' },
    },
  },
};

export const registrarRules: RecipeRules = {
  requests: {
    register: { ...create, creates: true },
    makeAbove: createAncestor,
    makeList: createParent,
    look: onZnode,
    attend: { ...onZnode, repeatedBy: 'connected' },
    delete: onZnode,
  },
  states: {
    registering: {
      mustSucceed: { requests: ['register', 'makeList', 'look'], problem: 'can’t restore' },
    },
    registered: {
      role: 'holder',
      mustSucceed: { requests: ['attend'], problem: 'can’t watch' },
    },
    withdrawing: { mustSucceed: { requests: ['look', 'delete'], problem: 'can’t withdraw' } },
  },
  starting: 'registering',
};
