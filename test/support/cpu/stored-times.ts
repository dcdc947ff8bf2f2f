/** The stored CPU time of each test file. It is a multiple of the reference workload's, so it holds on other machines. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';

/** By the path of the test file. */
export type RelativeTimes = Readonly<Record<string, number>>;

const FILE = 'test/cpu-times.json';

export function readStoredTimes(): RelativeTimes {
  return existsSync(FILE) ? JSON.parse(readFileSync(FILE, 'utf8')) : {};
}

/** Keeps the times of the files that did not run, unless they are gone. */
export function storeTimes(measured: RelativeTimes): void {
  const entries = Object.entries({ ...readStoredTimes(), ...measured })
    .filter(([file]) => existsSync(file))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([file, time]) => [file, rounded(time)]);
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries), undefined, 2)}\n`);
}

/** Further digits are noise. No file is free, since starting it takes time too. */
function rounded(time: number): number {
  return Math.max(1, Math.round(Number(time.toPrecision(2))));
}

/** Like the simulator, it fills maps, sorts, and makes short-lived objects and strings. Changing it outdates all stored times. */
function referenceWorkload(): number {
  const counts = new Map<string, number>();
  for (let round = 0; round < 60; round++) {
    const events = Array.from({ length: 1_000 }, (_, at) => ({
      time: (at * 7_919 + round) % 1_009,
      path: `/host-${at % 50}/file-${at % 31}`,
    }));
    const copies: typeof events = JSON.parse(JSON.stringify(events));
    for (const { path } of copies.sort((a, b) => a.time - b.time))
      counts.set(path, (counts.get(path) ?? 0) + 1);
  }
  return counts.size;
}

/** The fastest of three rounds, since the first also compiles the code. */
export function measureReferenceMs(): number {
  const roundsMs = [1, 2, 3].map(() => {
    const before = process.cpuUsage();
    referenceWorkload();
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1_000;
  });
  return Math.min(...roundsMs);
}
