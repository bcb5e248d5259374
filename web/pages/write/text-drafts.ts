import { Drafts } from '../../drafts/drafts.ts';

export const textDrafts = new Drafts('text');

/** The state of a history entry whose text storage has refused. After a reload, it tells that text from somebody's link. */
export const unsavedEntry = 'unsaved';
