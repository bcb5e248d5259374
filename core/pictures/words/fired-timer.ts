/** @returns the timer that an event comes from, as `delay@state`; undefined for any other event. */
export function firedTimer(eventType: string): string | undefined {
  const match = /^xstate\.after\.([^.]+)\.[^.]+\.?(.*)$/.exec(eventType);
  return match ? `${match[1]}@${match[2]}` : undefined;
}
