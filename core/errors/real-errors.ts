/** Errors about runs on the real software. */

import type { ErrorEntry } from './entry.ts';

export const REAL_ERRORS = {
  'real/missing': {
    message: 'the real software cannot run on this machine, which lacks {what}',
    cure: "Install what is missing; the names in parentheses are Debian's packages. `quorate compare --saved` needs none of it.",
  },
  'real/cannot-play': {
    message: 'real hosts cannot play {what}',
    cure: 'Run this scenario without `--executor real`. docs/real.md lists the words that real hosts know.',
  },
  'real/bad-software': {
    message: '`{text}` is not a product and its version',
    cure: 'Use `hadoop=3.4.1`. The products are {products}.',
  },
  'real/no-cache': {
    message: 'cannot write to the cache {cache}: {why}',
    cure: 'Set `XDG_CACHE_HOME` to a folder with 2 GB of free space.',
  },
  'real/fetch-failed': {
    message: 'Maven could not fetch {name}: {why}',
    cure: 'Check the version, and that `mvn` reaches Maven Central or the mirror in `~/.m2/settings.xml`.',
  },
  'real/build-failed': {
    message: 'cannot build the helpers of {name}: {why}',
    cure: 'Use the default versions of the software, and JDK 17.',
  },
  'real/no-isolation': {
    message: 'cannot isolate the real hosts, so nothing runs: {why}',
    cure: 'Allow unprivileged user namespaces, bridges and veth devices. docs/real.md says how.',
  },
  'real/host-lost': {
    message: 'the real host {host} broke down: {why}',
    cure: 'Check that this machine has free memory and disk space, and that no step kills every process.',
    exit: 3,
  },
  'real/bad-outcome': {
    message: 'cannot use the saved outcome {file}: {why}',
    cure: 'Save it again with `quorate compare --save`.',
  },
} as const satisfies Readonly<Record<string, ErrorEntry>>;
