export { asUsage, UsageError } from '../../text/usage-error.ts';
