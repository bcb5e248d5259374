import type { WatchStatus } from '../../../core/trace/recording/watch-protocol.ts';

export interface LiveState {
  status: WatchStatus | undefined;
  isGone: boolean;
  isPaused: boolean;
  /** Whether a trace has been read, even an empty one. */
  isLoaded: boolean;
  hasRun: boolean;
  hasMore: boolean;
}

export interface LiveWords {
  state: 'connecting' | 'absent' | 'waiting' | 'live' | 'paused' | 'ended' | 'stopped';
  title: string;
  detail: string;
}

/** Says whether the page shows the present, and if not, why. Screen readers announce it, so it never has a time or a count. */
export function liveWords({ status, isGone, isPaused, isLoaded, hasRun, hasMore }: LiveState): LiveWords {
  if (!status)
    return isGone
      ? { state: 'absent', title: 'Not connected', detail: 'zootrope watch isn’t running at this address.' }
      : { state: 'connecting', title: 'Connecting …', detail: '' };
  if (!isLoaded && !isGone) return { state: 'connecting', title: 'Loading the recording …', detail: '' };
  if (hasMore && (isGone || status.exit !== undefined)) {
    const what = status.exit === undefined ? 'zootrope watch has stopped' : 'The program has ended';
    return { state: 'paused', title: 'Paused', detail: `${what}. End shows the rest of the run.` };
  }
  if (status.exit !== undefined) {
    const how = status.exit === 0 ? '' : `Its exit status was ${status.exit}.`;
    const saved = hasRun && status.out !== undefined ? `The recording is in ${status.out}.` : '';
    return { state: 'ended', title: 'The program has ended', detail: `${how} ${saved}`.trim() };
  }
  if (isGone) {
    const detail = hasRun ? 'This is the last that the page saw. You can still step through it and save it.' : '';
    return { state: 'stopped', title: 'zootrope watch has stopped', detail };
  }
  if (!hasRun) return { state: 'waiting', title: 'Live', detail: 'The program is running.' };
  return isPaused
    ? { state: 'paused', title: 'Paused', detail: 'The program keeps running. End returns to the present.' }
    : { state: 'live', title: 'Live', detail: 'This is the present. Step back to pause the picture.' };
}
