/** The wording of what an import assumes about all Hadoop systems. */

import { defineStatements } from '../../../core/plugin/internal.ts';

export const assume = defineStatements({
  'unmatched-host-list': {
    lead: '`{path}` lacks `{host}`, and has hosts that no other file names',
    rest: 'These are assumed to be the same, so all workers may join.',
  },
  'hadoop-2-scripts': 'Hadoop 2 reads `slaves`, and its scripts need no variables for users',
  'hadoop-2-files': {
    lead: 'These are Hadoop 2 files ({sign})',
    rest: 'Hadoop 3.3.6 is simulated with them, unless you set `software: { hadoop: "2.10" }` in the cluster file, or pass `--software hadoop=2.10` to `run` or `assess`.',
  },
  'padded-server-lines': {
    lead: 'Server lines in `zoo.cfg` have trailing whitespace',
    rest: 'It is ignored, as in ZooKeeper 3.4; since 3.5, a server rejects such lines.',
    names: ['zoo.cfg'],
  },
  'other-ensemble': {
    lead: '`zoo.cfg` has servers such as `{server}`, but clients name only others, such as `{asked}`',
    rest: 'They are assumed to be different hosts.',
  },
  'java-home': 'Java is installed in `{home}` on the hosts',
  'env-script-replaced': {
    lead: '`{script}` {reason}',
    rest: 'Its plain assignments are used instead.',
  },
  'old-java-options': {
    lead: '`{script}` selects a Java release before 8, which is assumed to accept `{options| }`',
    rest: 'Later releases do not.',
  },
  'own-journals': {
    lead: '`{key}` names one journal for several nameservices, as in files from one host',
    rest: 'Each nameservice gets its own journal on the same JournalNodes.',
  },
  'own-master-ids': {
    lead: 'All hosts have the same `{key}`, as if the files came from one of them',
    rest: 'Each is assumed to have its own; if the real hosts share it, the second daemon fails.',
  },
  'racks-without-core-site': {
    lead: 'There is no `core-site.xml`',
    rest: 'Hadoop is assumed to know the racks.',
  },
  'worker-placement': {
    lead: 'The files do not say where {role}s run',
    rest: 'They are placed {where}.',
  },
  'file-only-in-image': {
    lead: 'The `{file}` of the image `{image}` is not in the source',
    rest: 'Its properties use their defaults in the simulation.',
  },
  keytabs: {
    lead: '`{file}` names no keytabs, as is typical of client files',
    rest: 'Each daemon is assumed to have one for its principal.',
  },

  // Clauses, which are facts of other statements.
  'has-slaves': 'they have `slaves`',
  'has-old-ports': 'they have its ports',
  'windows-line-endings': 'has Windows line endings, which a real shell rejects',
  'looks-for-java': 'looks for Java on the real host',
  'is-template': 'is a template',
  'unsupported-syntax': 'uses syntax that the simulated shell does not support ({detail})',
  'with-datanodes': 'alongside the DataNodes',
});
