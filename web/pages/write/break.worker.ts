import { breaking } from '../../../core/language/search-faults.ts';
import { serveSearch } from './look-through.ts';

serveSearch(breaking);
