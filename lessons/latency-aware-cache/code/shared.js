import { singleFlight } from './app.js';
import { getPrice } from './direct.js';

// Calls for the same product share one lookup.
// @name share
export const getSharedPrice = singleFlight(getPrice);
