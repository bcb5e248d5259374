/** A stage narrower than this is laid out for a phone. */
export const phoneWidth = 520;
