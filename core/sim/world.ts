import type { Fault } from '../scenario/faults.ts';
import { participantOf } from '../trace/participant-of.ts';
import type { Typed } from '../trace/record.ts';
import type { WireEvent } from './ensemble-link.ts';
import type { PeerEvent } from './server-wires.ts';

/** Something that will happen in the world. `cause` is the record that brought it about. */
export type SimEvent =
  | WireEvent
  | PeerEvent
  | { type: 'event'; to: string; event: Typed; cause: number | null }
  | { type: 'delivery'; from: string; to: string; message: Typed; cause: number }
  | { type: 'fault'; change: 'begins' | 'ends'; fault: Fault };

/** @returns whose process has to run for it. */
export function processOf(happening: SimEvent): string | undefined {
  switch (happening.type) {
    case 'event':
    case 'delivery':
      return participantOf(happening.to);
    case 'toPeer':
      return happening.to;
    case 'accepted':
    case 'toServer':
      return happening.connection.server;
    case 'opened':
    case 'toClient':
      return participantOf(happening.connection.client);
    case 'ended':
      return participantOf(happening.connection[happening.end]);
    case 'dialled':
    case 'fault':
      return undefined;
  }
}
