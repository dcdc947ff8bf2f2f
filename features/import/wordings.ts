/**
 * The wording of what an import assumes about releases, files, hosts and racks.
 *
 * Each key is a statement's code. The code and the facts make up the id that users list under `settled`, so keep the
 * keys and the placeholders' names. `core/plugin/declarations/statement.ts` explains the template syntax.
 */

import { defineStatements } from '../../core/plugin/declarations/statement.ts';

export const assume = defineStatements({
  'not-a-boolean': {
    lead: '`{key}` is neither `true` nor `false`',
    rest: 'The daemons use its default, `{usual}`.',
  },
  'container-java-options':
    'The Java options that the containers set in {variables} are applied through {scripts}',
  'java-options-omitted': 'Options in {variables} refer to other variables, and are omitted',
  'disk-size': {
    lead: 'Each disk is assumed to have {capacityGb} GB, which leaves space for blocks after subtracting `{key}`',
    rest: 'Set the real size with `disk: { capacity: … }` in the cluster file.',
  },
  'unknown-volume': {
    lead: 'The files do not show whether a volume holds `{folder}` of the {role}',
    rest: 'Quorate assumes so.',
  },
  'unknown-release': {
    lead: 'It is unknown which {product} `{sign}` has',
    rest: '{modelled} is simulated.',
  },
  release: 'The cluster runs {product} {version}, according to {shownBy}',
  'oldest-release': {
    lead: 'The cluster runs {product} {version}, according to {shownBy}',
    rest: 'This is the oldest of several versions found; the others are {others|, and }.',
  },
  'files-placed': 'These files are placed at the paths given in the configuration: {paths}',
  'missing-file': 'The configuration refers to `{path}`, which is not in the source',
  'ambiguous-file': {
    lead: 'Several different files may be `{path}`',
    rest: 'It is assumed to be `{chosen}`.',
  },
  'unmounted-file': 'A variable of `{host}` names `{path}`, but its container mounts nothing there',
  'unmatched-address': {
    lead: 'The files have addresses such as `{address}`, and names such as `{name}`',
    rest: 'They are assumed to be different hosts.',
  },
  'same-host':
    'One daemon has addresses on `{first}` and `{second}`, so they are assumed to be the same host',
  'templates-used': "These templates are assumed to become the hosts' files: {files}",
  'placeholders-filled': 'Start scripts are assumed to fill in {placeholders}',
  'unstarted-system': 'No container starts {service}, so the simulation omits {files}',
  'invalid-leftover': {
    lead: '{place}: {subject} is invalid',
    rest: 'No daemon of this deployment reads that file.',
  },
  'idle-hosts': 'These hosts run no simulated daemons, and are omitted: {hosts}',
  'hosts-elsewhere': {
    lead: 'Some daemons run on hosts that the source does not define',
    rest: 'These are assumed to exist elsewhere: {hosts}.{detail}',
  },
  'absent-hosts': {
    lead: 'The simulated configuration names hosts that the source does not define',
    rest: 'Nothing runs there: {hosts}.{detail}',
  },
  'default-rack':
    'The source puts all hosts in the default rack, so its topology script is omitted',
  'racks-from-source': "The masters get the source's racks from a generated table",
  'racks-from-script': "The masters get the topology script's results from a generated table",
  'unpublished-racks': 'The NameNode knows racks, but does not publish them, so no rack fails here',
  'unseen-rack-mapping': {
    lead: 'What `{key}` names cannot be asked here',
    rest: 'It is assumed to tell the `rack` of each host.',
  },
  'hosts-without-rack': 'No rack is known for {hosts:6}, so the loss of a rack spares them here',
  'ambiguous-rack-file':
    'The racks depend on `{name}`, and the files of that name differ: {paths:6}',
  'topology-too-many-hosts':
    'The topology script `{script}` is not run for more than {limit} hosts',
  'topology-not-run': 'The topology script `{script}` cannot be run here: {obstacle}',
  'topology-one-rack': 'The topology script `{script}` names no two different racks',
  'topology-needs-addresses': {
    lead: 'The topology script `{script}` names no two different racks',
    rest: 'It may need the addresses of the hosts: put a copy of `/etc/hosts` beside it.',
  },
  'topology-by-name': {
    lead: 'The topology script `{script}` maps host names to racks',
    rest: 'The real cluster passes it IP addresses, so it may not find any racks.',
  },
  'restart-policy':
    'A restart policy restarts the daemons of {hosts:4} when they exit, except in a rehearsal',
  'unknown-restart':
    'A daemon that exits on {hosts:4} stays down here, since Quorate could not tell how the restart policy brings it back',
  'guessed-placement': {
    lead: 'The source does not say which hosts run {roles|, }',
    rest: "List each host's `daemons` in the cluster file.",
  },
  'roles-from-configuration': {
    lead: 'Roles on {hosts:4} come from the configuration',
    rest: "Quorate starts these daemons itself instead of running the containers' entrypoints, so it does not test that yours start them.",
  },
  'no-start-command': 'Quorate found no command that starts {roles|, } in the scripts that it read',
  'roles-from-names': {
    lead: 'Quorate guessed which hosts run {roles|, }',
    rest: "List each host's `daemons` in the cluster file.",
  },
  'default-release': {
    lead: 'Quorate assumes {releases|, }',
    rest: 'If you run another release, add `{name}: VERSION` under `software` in the cluster file.',
  },
  'release-not-applied': {
    lead: '{product} {modelled} is simulated, although {shownBy} suggests {version}',
    rest: 'If that is your release, add `{name}: "{version}"` under `software` in the cluster file.',
  },
  'unused-entry': 'This entry in `settled` does not match any assumption: `{entry}`',
  'mistyped-entry': {
    lead: 'This entry in `settled` does not match any assumption: `{entry}`',
    rest: 'Did you mean `{id}`? Check it first, since its facts may have changed: {detail}',
  },
  'shared-arguments': {
    lead: "Another container's `-D` options for {keys} also apply to {hosts} here",
    rest: "A container that lacks a site file gets another's. To avoid that, give it its own.",
  },
  'how-to-resolve': 'To resolve this, provide {detail}',

  // Clauses, which are facts of other statements.
  'by-daemons': 'its daemons',
  'by-stack': 'the stack `{sign}`',
  'by-variable': '`{variable}` in `{file}`',
  'by-path-in-file': 'the path `{sign}` in `{file}`',
  'by-own-path': 'the path `{sign}`, where the files are',
  'other-release': '{version} according to {shownBy}',
  'by-image': 'the image `{repository}:{tag}`',
});
