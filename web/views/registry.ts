import type { Component } from 'svelte';
import type { NarratedIndex } from '../../core/frame/narration/moments.ts';
import type { ViewProps } from './view-props.ts';

interface View {
  id: string;
  title: string;
  applies: (index: NarratedIndex) => boolean;
  load: () => Promise<{ default: Component<ViewProps> }>;
}

/** In the order in which Details lists them. To remove a view, delete its folder and its entry. */
export const views: readonly View[] = [
  {
    id: 'messages',
    title: 'Messages',
    applies: ({ flights }) => flights.all.length > 0,
    load: () => import('./messages/MessagesView.svelte'),
  },
  {
    id: 'znodes',
    title: 'Znodes',
    applies: ({ znodes }) => znodes.all.length > 0,
    load: () => import('./znodes/ZnodeTree.svelte'),
  },
];
