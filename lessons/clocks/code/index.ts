import type { ChooseCode } from '../../../core/pictures/stage/read/code/listing.ts';
import { databaseCode } from './database.ts';
import { replicaCode } from './replicas.ts';

export const code: ChooseCode = (program) => replicaCode(program) ?? databaseCode(program);
