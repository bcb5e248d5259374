/** The lease's holder and expiry by the grantor's clock, and how requests change them. */

export interface LeaseTable {
  holder: string | null;
  /**
   * The granted requests that haven't been withdrawn. There can be several, because a retry may overtake its original.
   */
  by: readonly string[];
  /** The token of the last grant, greater than all earlier ones; 0 before the first. */
  token: number;
  /** By the decider's clock. The lease is over at this instant, not after it. */
  untilMs: number;
}

export const noLease: LeaseTable = { holder: null, by: [], token: 0, untilMs: 0 };

/**
 * `token` names the lease to renew or release. `of` withdraws one acquire request, which releases the lease unless
 * another request was granted it too. With neither, the request applies to whichever lease this holder has.
 */
export type LeaseRequest =
  | { type: 'acquire'; id: string; holder: string }
  | { type: 'renew'; id: string; holder: string; token?: number }
  | { type: 'release'; id: string; holder: string; token?: number; of?: string };

export type LeaseAnswer =
  | { type: 'granted'; id: string; token: number; termMs: number }
  /** Another holder has it for `leftMs` more. */
  | { type: 'refused'; id: string; leftMs: number }
  | { type: 'renewed'; id: string; token: number; termMs: number }
  /** The lease has expired or belongs to another holder. */
  | { type: 'lapsed'; id: string }
  | { type: 'released'; id: string };

interface LeaseDecision {
  table: LeaseTable;
  answer: LeaseAnswer;
}

/** @param termMs Infinity for a lock that never expires. */
export function decideLease(table: LeaseTable, request: LeaseRequest, nowMs: number, termMs: number): LeaseDecision {
  const { id, holder } = request;
  const isLeased = table.holder !== null && nowMs < table.untilMs;
  const isTheirs = isLeased && table.holder === holder;
  switch (request.type) {
    case 'acquire': {
      if (isLeased && !isTheirs) return { table, answer: { type: 'refused', id, leftMs: table.untilMs - nowMs } };
      // The current holder gets it for longer.
      const token = isTheirs ? table.token : table.token + 1;
      const by = isTheirs ? [...table.by.filter((other) => other !== id), id] : [id];
      return {
        table: { holder, by, token, untilMs: nowMs + termMs },
        answer: { type: 'granted', id, token, termMs },
      };
    }
    case 'renew': {
      if (!isTheirs || isAnother(request, table)) return { table, answer: { type: 'lapsed', id } };
      return {
        table: { ...table, untilMs: nowMs + termMs },
        answer: { type: 'renewed', id, token: table.token, termMs },
      };
    }
    case 'release':
      return { table: isTheirs ? released(table, request) : table, answer: { type: 'released', id } };
  }
}

function released(table: LeaseTable, request: { token?: number; of?: string }): LeaseTable {
  if (isAnother(request, table)) return table;
  const by = request.of === undefined ? [] : table.by.filter((id) => id !== request.of);
  return by.length === 0 ? { ...table, by, holder: null } : { ...table, by };
}

/** An earlier lease of the same holder, or a later one. */
function isAnother({ token }: { token?: number }, table: LeaseTable): boolean {
  return token !== undefined && token !== table.token;
}

/** How long a holder may rely on a lease, counted from before its request, if both clocks may be off by `drift`. */
export function clientTermMs(termMs: number, drift: number): number {
  return (termMs * (1 - drift)) / (1 + drift);
}

/** The reading, at an event, of a clock that advances by `rate` per millisecond. */
export function clockOf({ rate }: { rate: number }, event: object): number {
  return ((event as { nowMs?: number }).nowMs ?? 0) * rate;
}
