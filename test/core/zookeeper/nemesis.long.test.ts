/**
 * Random faults for an ensemble; see `promises.ts`. All seeds but the first
 * once found a bug: an observer's log had a hole where its disk had been
 * full, in two ways (1415, 1959); a leader that is cut off looks at what it has applied when it cleans
 * up, not at what is under way (316); a server whose clock is set back gives the id of a session again
 * (657).
 */

import { keepsPromises, seedsOr } from './promises.ts';

keepsPromises(seedsOr(1, 1_415, 1_959, 316, 657));
