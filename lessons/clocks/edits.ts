/** When the two edits are made, and by which clocks. */
export const anaWritesAtMs = 5000;
export const [byLooking, onThePhone] = [0, 1];

export type Edits = Record<'writesAtMs' | 'stampedMs' | 'hears', number>;

/** How far ahead Bo's clock is. */
export const skewMs = ({ stampedMs, writesAtMs }: Edits): number => stampedMs - writesAtMs;
