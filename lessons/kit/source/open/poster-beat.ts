import type { ChartGraph } from '../../../../core/pictures/statechart/chart.ts';
import type { BeatControl } from './controls.ts';
import type { PlayStatus } from './status.ts';
import type { LiveBeat } from '../../story/live-beats.ts';

/** A beat with all that its figure shows before the simulator has loaded. The build makes it. */
export interface PosterBeat extends LiveBeat {
  /** Those under the left, the middle and the right of the stage. */
  controls: NamedControl[][];
  status: PlayStatus;
  kind: 'live';
  chart?: ChartGraph | undefined;
  foldsChart: boolean;
}

export type NamedControl = BeatControl & { id: string };

export interface PrimerData {
  id: string;
  title: string;
  question: string;
  beats: PosterBeat[];
}
