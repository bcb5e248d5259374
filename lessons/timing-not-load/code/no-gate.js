import { callModel } from './tries.js';

await callModel(); // Nothing limits the calls.
