const given = process.env['ZOOTROPE_SEED'] ?? '1';
if (!/^-?\d+$/.test(given)) throw new Error(`ZOOTROPE_SEED must be a whole number, such as 7, not "${given}".`);

/** Chooses the generated cases and the samples. It is the same on every run unless it is set, so that a commit has one result. */
export const seed = Number(given);
