/** The cheat sheet's faults and checks mean what it says for a real process. */

import { testPairsOn } from './pairs.ts';

testPairsOn('real process');
