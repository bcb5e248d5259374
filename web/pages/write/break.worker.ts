import { breaking } from '../../../core/language/judge/breaking.ts';
import { serveSearch } from './look-through.ts';

serveSearch(breaking);
