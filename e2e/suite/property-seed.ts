import fc from 'fast-check';

// Property tests generate the same cases on every run, so that a commit has one result. `ZOOTROPE_SEED` tries others.
const given = process.env['ZOOTROPE_SEED'] ?? '1';
if (!/^-?\d+$/.test(given)) throw new Error(`ZOOTROPE_SEED must be a whole number, such as 7, not "${given}".`);
fc.configureGlobal({ seed: Number(given) });
