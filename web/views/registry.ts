import type { Component } from 'svelte';
import type { ToldIndex } from '../../core/frame/narration/moments.ts';

/** What a view of a run is given; it takes what it draws from. */
export interface ViewProps {
  index: ToldIndex;
  /** Which machine runs at each address. */
  machines: Readonly<Record<string, string>>;
  /** Those who have a lane. */
  names: readonly string[];
  nowMs: number;
  endMs: number;
  selected: string | null;
  /** Records of the chain that the reader asked for. */
  lit: ReadonlySet<number>;
  onselect: (name: string | null) => void;
  onseek: (atMs: number) => void;
}

export interface View {
  id: string;
  title: string;
  applies: (index: ToldIndex) => boolean;
  load: () => Promise<{ default: Component<ViewProps> }>;
}

/** In the order in which Details lists them. To take one out, delete its folder and its line. */
export const views: readonly View[] = [
  {
    id: 'messages',
    title: 'Messages',
    applies: ({ flights }) => flights.all.length > 0,
    load: () => import('./messages/MessagesView.svelte'),
  },
  {
    id: 'machine',
    title: 'State machines',
    applies: ({ lives }) => lives.byActor.size > 0,
    load: () => import('./statechart/Machine.svelte'),
  },
  {
    id: 'znodes',
    title: 'Znodes',
    applies: ({ znodes }) => znodes.all.length > 0,
    load: () => import('./znodes/ZnodeTree.svelte'),
  },
];
