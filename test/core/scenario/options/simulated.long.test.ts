/** Every option of every step has an effect on a simulated role, or is rejected. */

import { testOptionsOn } from './try-options.ts';

await testOptionsOn('simulated role');
