import { mountStory } from './mount.ts';

mountStory();
