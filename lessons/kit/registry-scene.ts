import type { StoryScene } from '../../core/pictures/stage/read/cast.ts';

/** Ana's service, her sessions in ZooKeeper, and the clients who look her up there. */
export const registryScene: Omit<StoryScene, 'drawing'> = {
  closeUp: 'ana',
  sessions: ['ana'],
  boxes: [{ id: 'ana' }, { id: 'a-client', name: 'Clients', tier: 'resource' }],
};
