/**
 * `npm run record:release [CHECKOUT]`: records the packed size and the entry files of a built checkout, this one
 * by default. The tests in test/package compare later builds with them.
 */

import { execSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { packedOf } from '../../test/package/install.ts';
import { LAST_RELEASE_FILE, type Release } from '../../test/package/last-release.ts';
import { entryFilesIn, exportedNames } from './entry-files.ts';

const checkout = process.argv[2] ?? '.';
const dist = join(checkout, 'dist');

const listing = execSync('npm pack --dry-run --json', { cwd: checkout, encoding: 'utf8' });
const { version, size } = packedOf(listing);
const entries: Record<string, string[]> = {};
for (const entry of entryFilesIn(dist)) entries[entry] = await exportedNames(dist, entry);

const release: Release = { version, packedBytes: size, entries };
writeFileSync(LAST_RELEASE_FILE, `${JSON.stringify(release, null, 2)}\n`);
