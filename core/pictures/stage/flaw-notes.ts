/** The notes beside those lines at fault that a statechart also explains. */
export const flawNotes = {
  unfenced: 'assumes I hold it',
  unfencedLeader: 'assumes I still lead',
  persistentLock: 'outlives my session',
  looksOnce: 'assumes I’m next',
  lostDelete: 'assumes it’s gone',
  lostWatch: 'only the first session',
  noReread: 'doesn’t read again',
  unboundedCalls: 'assumes a free slot',
  unsafeRetry: 'assumes retry is safe',
  oldZnode: 'assumes it’s mine',
  registersOnce: 'runs only once',
  staleRead: 'assumes it’s current',
  cumulativeCount: 'never forgets',
};
