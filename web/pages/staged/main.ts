import { mountStory } from '../story/mount.ts';
import StageBeat from './StageBeat.svelte';

mountStory(StageBeat);
