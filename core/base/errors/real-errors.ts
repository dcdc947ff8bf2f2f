/** Errors about runs on the real software. */

import type { ErrorEntry } from './entry.ts';

export const REAL_ERRORS = {
  'real/missing': {
    message: 'the real software cannot run on this machine, which lacks {what}',
    hint: '{remedy} `quorate compare --saved` needs only Node.',
  },
  'real/cannot-play': {
    message: 'real hosts do not support {what}',
    hint: 'Run this scenario without `--executor real`. `quorate compare` skips checks that no step depends on. docs/real.md lists what real hosts support.',
  },
  'real/bad-software': {
    message: '`{text}` is not of the form product=version',
    hint: 'Use `hadoop=3.4.1`. The products are {products}.',
  },
  'real/no-cache': {
    message: 'cannot write to the cache {cache}: {why}',
    hint: 'Set `XDG_CACHE_HOME` to a directory with 2 GB of free space.',
  },
  'real/fetch-failed': {
    message: 'Maven could not fetch {name}: {why}',
    hint: 'Check the version, and that `mvn` reaches Maven Central or the mirror in `~/.m2/settings.xml`.',
  },
  'real/build-failed': {
    message: 'cannot build the helpers of {name}: {why}',
    hint: 'Use the default versions of the software, or set `JAVA_HOME` to another JDK.',
  },
  'real/no-isolation': {
    message: 'cannot isolate the real hosts, so nothing was run: {why}',
    hint: 'Allow unprivileged user namespaces, bridges and veth devices. See docs/real.md.',
  },
  'real/no-disk': {
    message: 'cannot give each host its own disk: {why}',
    hint: '{remedy} Or test without losing unsynced data: add `synced: true` to each power failure, and remove any `disk` fault and `disk` section. For `explore`, set `disk: { isolated: false }`. See docs/reference/disks.md.',
  },
  'real/disk-lost': {
    message: 'the process that serves the isolated disks has ended: {why}',
    hint: 'The run says nothing about your service. Check that TMPDIR has free space, and that nothing kills the process.',
    exit: 3,
  },
  'real/host-lost': {
    message: 'the real host {host} failed: {why}',
    hint: 'Check that this machine has free memory and disk space, and that no step kills every process.',
    exit: 3,
  },
  'real/bad-outcome': {
    message: 'cannot use the saved outcome {file}: {why}',
    hint: 'Save it again with `quorate compare --save`.',
  },
} as const satisfies Readonly<Record<string, ErrorEntry>>;
