import { hasHappened, type Instant, valueAt } from '../../stage/track.ts';
import { counted } from '../../../text/count.ts';
import type { LedgerCustomer, SlipContent, StageLedger } from './data.ts';

/** @returns what a box of a ledger shows, and which of the messages that it has sent went astray. */
export function ledgerFacts({ slips, lines, customer }: StageLedger, box: string, now: Instant): string[] {
  const contents = slips.filter((slip) => slip.box === box).flatMap(({ content }) => valueAt(content, now) ?? []);
  const sent = lines.flatMap(({ caller, service, request, reply }) => [
    ...(caller.box === box ? [request] : []),
    ...(service.box === box && reply ? [reply] : []),
  ]);
  const astray = sent.filter(({ to }) => hasHappened(to, now)).flatMap(({ fateLabels }) => fateLabels?.[0] ?? []);
  return [...(customer?.box === box ? customerFacts(customer, now) : []), ...contents.map(describeSlip), ...astray];
}

function describeSlip({ text, notes, shelf }: SlipContent): string {
  const stock = shelf && `count ${shelf.counted}, with ${shelf.real} on the shelf`;
  return [text, notes?.[0], stock].filter(Boolean).join(', ');
}

function customerFacts({ screen, charges, parcels, price }: LedgerCustomer, now: Instant): string[] {
  const countOf = (instants: Instant[]) => instants.filter((instant) => hasHappened(instant, now)).length;
  return [
    `the phone shows “${valueAt(screen, now)!.text}”`,
    `has paid $${price * countOf(charges)}`,
    ...(parcels ? [`gets ${counted(countOf(parcels), 'parcels')}`] : []),
  ];
}
