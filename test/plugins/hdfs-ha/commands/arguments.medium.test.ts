import { test } from 'vitest';
import { play } from '../../../support/play.ts';

type Line = readonly [run: string, output?: string, exit?: number];

/** Types the lines on a host that is a whole cluster. */
async function session(lines: readonly Line[], keys: Record<string, string> = {}) {
  const run = await play({
    cluster: {
      hosts: { m1: { roles: ['NameNode', 'DataNode'] } },
      conf: { 'hdfs-site.xml': keys },
    },
    timeline: lines.map(([run, output, exit = 0]) => ({
      host: 'm1',
      run,
      exit,
      ...(output !== undefined && { expect: { output } }),
    })),
  });
  run.expectPassed();
}

test('`-getmerge` joins several sources in the order of its arguments', () =>
  session([
    ['echo 1 >a; echo 2 >b; hdfs dfs -put a b /'],
    ['hdfs dfs -getmerge -nl /b /a both && cat both', '2\n\n1'],
    ['hdfs dfs -getmerge /a /tmp', "getmerge: `/tmp': Is a directory", 1],
  ]));

test('an escaped wildcard stands for itself', () =>
  session([
    ["hdfs dfs -mkdir /other '/\\*' '/a\\?' '/\\[x]' '/\\{y}'"],
    ['hdfs dfs -ls -C /', '/*\n/[x]\n/a?\n/other\n/{y}'],
    ["hdfs dfs -rm -r '/\\*'", 'Deleted /*'],
    ["hdfs dfs -ls '/\\*'", "ls: `/*': No such file or directory", 1],
    ["hdfs dfs -ls -C -d '/*\\?'", '/a?'],
  ]));

test('`-find` without a path searches the home directory', () =>
  session([['hdfs dfs -mkdir -p a/b'], ['hdfs dfs -find -name b', 'a/b']]));

test('`-expunge -fs` empties the trash of that file system', () =>
  session(
    [
      ['hdfs dfs -touchz /a && hdfs dfs -rm /a'],
      ['hdfs dfs -expunge -immediate -fs file:/// && hdfs dfs -test -e .Trash/Current/a'],
      ['hdfs dfs -fs file:/// -expunge -immediate -fs hdfs://m1:8020'],
      ['hdfs dfs -ls .Trash', ''],
    ],
    { 'fs.trash.interval': '60' },
  ));

test.each([
  ['true', 'mask::rwx\nmask::rw-'],
  ['false', 'mask::r-x\nmask::r--'],
])('the umask limits an inherited ACL unless inheritance follows POSIX: %s', (isPosix, masks) =>
  session(
    [
      ['hdfs dfs -setfacl -m default:user:ann:rwx /'],
      ['hdfs dfs -mkdir /d && hdfs dfs -touchz /f'],
      ["hdfs dfs -getfacl '/?' | grep ^mask", masks],
    ],
    { 'dfs.namenode.posix.acl.inheritance.enabled': isPosix },
  ),
);

test('a directory shows that it was set to replication, and its files are replicated', () =>
  session([
    ['hdfs dfs -mkdir -p /r/d && hdfs ec -setPolicy -path /r -replicate && hdfs dfs -touchz /r/f'],
    ["hdfs dfs -ls -R -e /r | awk '{ print $5 }'", 'replication\nReplicated'],
    ["hdfs dfs -count -e / /r /r/f | awk '{ print $4 }'", 'EC:\nEC:replication\nReplicated'],
  ]));

test('`ec -addPolicies` takes one path or URL', () =>
  session([
    ['hdfs ec -addPolicies -policyFile /a /b', '-addPolicies: Too many arguments', 1],
    ['hdfs ec -addPolicies -policyFile file:/no', 'No EC policy parsed out from file:/no'],
    ['hdfs ec -addPolicies -policyFile file:///etc/hosts', 'ec: not modelled: <...>', 2],
  ]));

test('a reserved path is refused, and does not look missing', () =>
  session([['hdfs dfs -ls /.reserved/raw', '<...>not modelled: /.reserved', 1]]));

test('`dfsadmin` names a bad quota, and the file system of `-metasave`', () =>
  session([
    [
      'hdfs dfsadmin -setSpaceQuota 1.5g /',
      'setSpaceQuota: "1.5g" is not a valid value for a quota.\n...',
      255,
    ],
    ['hdfs dfsadmin -metasave x', '<...> of namenode hdfs://m1:8020'],
  ]));

test('the NameNode sees a new group of a user after a refresh, or when its cache has expired', () =>
  session(
    [
      ['hdfs groups ann && useradd ann && hdfs groups ann', 'ann :\nann :'],
      ['sleep 30; hdfs groups ann', 'ann : ann'],
      ['echo ops:x:2000:ann >>/etc/group && hdfs groups ann', 'ann : ann'],
      ['hdfs dfsadmin -refreshUserToGroupsMappings', 'Refresh user to groups mapping successful'],
      ['hdfs groups ann', 'ann : ann ops'],
      ['echo dev:x:2001:ann >>/etc/group && sleep 40 && hdfs groups ann', 'ann : ann ops'],
      ['sleep 20; hdfs groups ann', 'ann : ann ops dev'],
    ],
    { 'hadoop.security.groups.cache.secs': '60' },
  ));

test.each([
  ['true', 'Refresh service acl successful', 0],
  ['false', 'refreshServiceAcl: Service Level Authorization not enabled!', 255],
])('of the refreshes, only that of the service ACL needs authorization: %s', (isOn, output, exit) =>
  session(
    [
      ['hdfs dfsadmin -refreshServiceAcl', output, exit],
      [
        'hdfs dfsadmin -refreshSuperUserGroupsConfiguration',
        'Refresh super user groups configuration successful',
      ],
    ],
    { 'hadoop.security.authorization': isOn },
  ),
);
