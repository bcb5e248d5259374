/** @param name a lesson's or primer's id, or a page's name. */
export const thumbnailFile = (name: string): string => `${name}-card.svg`;
