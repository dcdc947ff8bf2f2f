/** Lets Node import the sources itself, and seeds property tests. It runs before each test file, but imports only once. */

import '../../tools/build/strip-types.mjs';
import './seed.ts';
