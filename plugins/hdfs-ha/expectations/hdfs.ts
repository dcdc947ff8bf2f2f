/** `{ hdfs: /reports/hosts, owner: alice }`: checks a path in the namespace of the active NameNode, and its data. */

import {
  type BoundValues,
  type CheckWorld,
  defineExpectation,
  type TraceValue,
  t,
  textOf,
} from '../../../core/plugin/index.ts';
import { every, joinTexts, matcherToMessage, msg, render } from '../../../core/plugin/internal.ts';
import { absenceConflict, CONTAINS_OPTION, textMatcher } from '../../zookeeper/api.ts';
import type { LayoutView } from '../namenode/namesystem/path-view.ts';
import { orHdfsUri } from '../path-option.ts';
import { askDataNodes, FileData, type Finding } from './file-data.ts';
import { askNameNodes, noActiveNameNode, servingView } from './namenodes.ts';
import { askClients, nameNodesFor, pathFor } from './resolve-path.ts';

type PathView = Readonly<Record<string, TraceValue>> & {
  readonly serving: boolean;
  readonly layout?: LayoutView | null;
};

const PROPERTIES = ['length', 'replication', 'owner', 'group', 'permission'] as const;
const DATA_OPTIONS = ['is', 'contains', 'readable', 'live-replicas'] as const;

const OPTIONS = {
  hdfs: orHdfsUri(
    t.path({ about: 'an absolute path in `fs.defaultFS`, or a URI such as `hdfs://backup/a`' }),
  ),
  host: t.selector({
    about:
      'the client whose `fs.defaultFS` is used. Default: the hosts without daemons, or else those without a NameNode, which must all agree',
    optional: true,
  }),
  exists: t.bool({ about: 'whether it exists', default: 'true' }),
  directory: t.bool({ about: 'whether it is a directory', optional: true }),
  length: t.quantity(t.int(), {
    about: "the file's length in bytes according to the NameNode, even if no replica is left",
    optional: true,
  }),
  replication: t.quantity(t.int(), { about: 'its target replication factor', optional: true }),
  owner: t.matcher(undefined, { about: 'its owner', optional: true }),
  group: t.matcher(undefined, { about: 'its group', optional: true }),
  permission: t.matcher(undefined, {
    about: 'its permissions, such as `rwxr-xr-x`',
    optional: true,
  }),
  is: t.matcher(undefined, { about: 'its full content, which must be readable', optional: true }),
  contains: CONTAINS_OPTION,
  readable: t.bool({
    about:
      'whether DataNodes serve all of its blocks with correct checksums. The result is unknown while it differs between the hosts that can reach the NameNode',
    optional: true,
  }),
  'live-replicas': t.quantity(t.int(), {
    about:
      'the number of live replicas of its least-replicated block; with erasure coding, the number of live internal blocks',
    optional: true,
  }),
};

type Wanted = BoundValues<typeof OPTIONS>;

export const hdfs = defineExpectation({
  summary: 'Checks the metadata, content and live replicas of an HDFS file or directory',
  options: OPTIONS,
  example: { hdfs: '/reports/hosts', contains: 'm1' },
  commands: {
    Metadata: "hdfs dfs -stat '%F %b %r %u %g %A' <hdfs>",
    Text: 'hdfs dfs -cat <hdfs>',
    'Live replicas': 'hdfs fsck <hdfs> -files -blocks',
  },
  noCommand:
    '`fsck` keeps counting a lost replica until the NameNode detects the loss. While that affects the result, `live-replicas` is unknown.',
  conflict(options) {
    if (options.readable === false && textMatcher(options))
      return msg`[unreadable-has-no-text] with \`readable: false\` there is no text to test`;
    return absenceConflict(options, ['directory', ...PROPERTIES, ...DATA_OPTIONS]);
  },
  kinds: () => [],
  selectors: ({ host }) => [host],
  probes: (wanted, world) => [
    ...askNameNodes(world, needsData(wanted) ? 'path-with-layout' : 'path', pathFor(wanted, world)),
    ...askClients(wanted, world),
  ],
  furtherProbes(wanted, world, answers, probes = []) {
    const nameNodes = needsData(wanted) && nameNodesFor(wanted, { probes, answers }, world);
    if (!nameNodes || 'unknown' in nameNodes) return [];
    const layout = servingView<PathView>(nameNodes, { probes, answers }, world)?.view.layout;
    return layout ? askDataNodes(layout, textMatcher(wanted) !== undefined, world) : [];
  },
  check(wanted, world, answers, probes = []) {
    const path = wanted.hdfs;
    const nameNodes = nameNodesFor(wanted, { probes, answers }, world);
    if ('unknown' in nameNodes) {
      const absent = `no NameNode was asked for ${path}`;
      return render({ holds: 'unknown' as const, saw: nameNodes.unknown, absent });
    }

    const found = servingView<PathView>(nameNodes, { probes, answers }, world);
    if (!found) return noActiveNameNode(path);
    if (!found.view.exists) {
      const saw = msg`[does-not-exist] ${path} does not exist`;
      return render({ holds: !wanted.exists, saw, absent: `${path} never existed` });
    }

    const { view, host } = found;
    const findings = [
      checkKind(wanted, view),
      ...checkProperties(wanted, view, world),
      ...(view.layout
        ? checkData(wanted, view, new FileData(view.layout, host, answers, world))
        : []),
    ];
    const lines = findings.map(({ saw }) => saw);

    return render({
      holds: every(findings.map(({ holds }) => holds)),
      isTransient: awaitsReplication(wanted, view),
      isSetback: findings.some(({ isSetback }) => isSetback),
      saw: joinTexts(lines, '\n'),
    });
  },
});

/** The NameNode brings any other number of replicas to the file's replication factor. */
function awaitsReplication(
  { 'live-replicas': replicas }: Wanted,
  { replication }: PathView,
): boolean {
  return replicas !== undefined && replication !== undefined && !replicas.test(replication).holds;
}

function needsData(wanted: Wanted): boolean {
  return DATA_OPTIONS.some((name) => wanted[name] !== undefined);
}

function checkKind(wanted: Wanted, view: PathView): Finding {
  const isDirectory = 'children' in view;
  const isRight = wanted.directory !== !isDirectory && !(isDirectory && needsData(wanted));
  return {
    holds: wanted.exists && isRight,
    saw: msg`[file-kind] ${wanted.hdfs} is a ${isDirectory ? 'directory' : 'file'}`,
  };
}

function checkProperties(wanted: Wanted, view: PathView, world: CheckWorld): Finding[] {
  return PROPERTIES.flatMap((name): Finding | [] => {
    const [matcher, seen] = [wanted[name], view[name]];
    if (!matcher) return [];
    if (seen !== undefined && world.test(matcher, seen))
      return { holds: true, saw: msg`[hdfs-property-is] ${name} is ${textOf(seen)}` };
    const saw = msg`[is-expected] ${name} is ${textOf(seen ?? 'none')} (expected ${matcherToMessage(matcher)})`;
    return { holds: false, saw };
  });
}

function checkData(wanted: Wanted, view: PathView, data: FileData): Finding[] {
  const { readable, 'live-replicas': replicas } = wanted;
  const text = textMatcher(wanted);
  return [
    ...(text || readable !== undefined ? [data.checkReadable(readable ?? true, text)] : []),
    ...(replicas ? [data.checkLiveReplicas(replicas, Number(view.replication))] : []),
  ];
}
