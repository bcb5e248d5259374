import { breaking } from '../../../core/authoring/language/search-faults.ts';
import { serveSearch } from './look-through.ts';

serveSearch(breaking);
