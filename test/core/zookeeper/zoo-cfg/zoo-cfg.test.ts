/**
 * Parsing of `zoo.cfg`. The error messages for invalid files are those of the real
 * `QuorumPeerConfig` in ZooKeeper 3.8.4.
 */
import { describe, expect, it } from 'vitest';
import { parseZooCfg } from '../../../../core/zookeeper/zoo-cfg/parse.ts';
import type { QuorumConfig } from '../../../../core/zookeeper/zoo-cfg/quorum-config.ts';
import { ZOO_SAMPLE_CFG } from '../../../../core/zookeeper/zoo-cfg/sample.ts';

const LAB = `tickTime=2000
initLimit=10
syncLimit=5
dataDir=/root/zookeeper-3.8.4/data
clientPort=2181
server.1=m1:2888:3888
server.2=m2:2888:3888
server.3=m3:2888:3888
`;

function read(
  text: string,
  files: Record<string, string> = { '/root/zookeeper-3.8.4/data/myid': '1\n' },
) {
  return parseZooCfg(text, { path: '/conf/zoo.cfg', readFile: (path) => files[path] });
}

function accepted(text: string, files?: Record<string, string>): QuorumConfig {
  const result = read(text, files);
  if (!result.ok) throw new Error(`${result.error.message}: ${result.error.cause}`);
  return result.config;
}

function refused(text: string, files?: Record<string, string>) {
  const result = read(text, files);
  if (result.ok) throw new Error('was accepted');
  return result.error;
}

describe('valid zoo.cfg files', () => {
  it("the lab's zoo.cfg is parsed into its ensemble", () => {
    const config = accepted(LAB);
    expect(config).toMatchObject({
      tickTimeMs: 2000,
      initLimit: 10,
      syncLimit: 5,
      dataDir: '/root/zookeeper-3.8.4/data',
      dataLogDir: '/root/zookeeper-3.8.4/data',
      clientPort: 2181,
      minSessionTimeoutMs: 4000,
      maxSessionTimeoutMs: 40000,
      maxClientCnxns: 60,
      myid: 1,
      peerType: 'participant',
      standalone: false,
    });
    expect(config.servers.map((s) => s.sid)).toEqual([1, 2, 3]);
    expect(config.servers[1]).toEqual({
      sid: 2,
      host: 'm2',
      quorumPort: 2888,
      electionPort: 3888,
      role: 'participant',
    });
    expect(config.fourLetterWords).toEqual(new Set(['srvr']));
  });

  it('a zoo.cfg without servers runs standalone, and needs neither myid nor limits', () => {
    const config = accepted('dataDir=/d\nclientPort=2181\n', {});
    expect(config.standalone).toBe(true);
    expect(config.myid).toBeUndefined();
    expect(config.tickTimeMs).toBe(3000);
  });

  it('the sample zoo.cfg is accepted', () => {
    expect(accepted(ZOO_SAMPLE_CFG, {})).toMatchObject({
      tickTimeMs: 2000,
      initLimit: 10,
      syncLimit: 5,
      dataDir: '/tmp/zookeeper',
      clientPort: 2181,
      standalone: true,
    });
  });

  it('a zoo.cfg with one server line runs standalone, and logs an error', () => {
    const result = read(LAB.replace(/server\.[23].*\n/g, ''));
    expect(result).toMatchObject({ ok: true, config: { standalone: true } });
    expect(result.log).toContainEqual({
      level: 'ERROR',
      text: 'Invalid configuration, only one server specified (ignoring)',
    });
  });

  it('the role in a server line takes precedence over peerType', () => {
    const result = read(LAB.replace('server.1=m1:2888:3888', 'server.1=m1:2888:3888:observer'));
    expect(result).toMatchObject({ ok: true, config: { peerType: 'observer' } });
    expect(result.log.some((line) => line.text.includes("doesn't match peerType"))).toBe(true);
  });

  it('the last of two duplicate keys wins, as in java.util.Properties', () => {
    expect(accepted(`${LAB}tickTime = 500\n`).tickTimeMs).toBe(500);
  });

  it('continuation lines, colons and escapes are parsed', () => {
    const text = LAB.replace('tickTime=2000', 'tickTime : 20\\\n   00').replace(
      '=/root',
      ':/ro\\u006ft',
    );
    const config = accepted(text);
    expect(config.tickTimeMs).toBe(2000);
    expect(config.dataDir).toBe('/root/zookeeper-3.8.4/data');
  });

  it('unknown keys become JVM properties, whose invalid values are ignored', () => {
    const config = accepted(`${LAB}snapCount=junk\nmy.key=x\ncnxTimeout=700\n`);
    expect(config.snapCount).toBe(100000);
    expect(config.cnxTimeoutMs).toBe(700);
    expect(config.jvmProperties.get('zookeeper.my.key')).toBe('x');
    expect(config.jvmProperties.has('zookeeper.tickTime')).toBe(false);
  });

  it('jute.maxbuffer is read only from the JVM, not from zoo.cfg', () => {
    expect(accepted(`${LAB}jute.maxbuffer=99\n`).maxBufferBytes).toBe(1048575);
    const result = parseZooCfg(LAB, {
      path: 'zoo.cfg',
      readFile: () => '1',
      jvmProperties: new Map([['jute.maxbuffer', '99']]),
    });
    expect(result).toMatchObject({ ok: true, config: { maxBufferBytes: 99 } });
  });

  it('a client address in a server line is parsed', () => {
    const config = accepted(
      LAB.replace('clientPort=2181\n', '').replace(
        'server.1=m1:2888:3888',
        'server.1=m1:2888:3888;2182',
      ),
    );
    expect(config.clientPort).toBe(2182);
  });

  it('groups and weights are parsed', () => {
    const config = accepted(`${LAB}group.1=1:2:3\nweight.2=3\n`);
    expect(config.groups).toEqual(new Map([[1, [1, 2, 3]]]));
    expect(config.weights).toEqual(new Map([[2, 3]]));
  });

  it('members are read from a dynamic configuration file', () => {
    const files = {
      '/d/myid': '2',
      '/conf/dyn': 'server.1=a:1:2;2181\nserver.2=b:1:2;2181\nserver.3=c:1:2;2181\n',
    };
    const text = 'dataDir=/d\ninitLimit=5\nsyncLimit=2\ndynamicConfigFile=/conf/dyn\n';
    expect(accepted(text, files)).toMatchObject({ myid: 2, clientPort: 2181, standalone: false });
  });

  it.each([
    [2, 'No server failure will be tolerated. You need at least 3 servers.'],
    [4, 'Non-optimal configuration, consider an odd number of servers.'],
  ])('a zoo.cfg with %i servers causes a warning', (count, text) => {
    const lines = Array.from({ length: count }, (_, i) => `server.${i + 1}=m${i + 1}:2888:3888`);
    const result = read(`${LAB.replace(/server.*\n/g, '')}${lines.join('\n')}\n`);
    expect(result.ok).toBe(true);
    expect(result.log).toContainEqual({ level: 'WARN', text });
  });
});

describe('invalid zoo.cfg files', () => {
  const wrapped = 'Error processing /conf/zoo.cfg';
  it.each<[string, string, string | undefined]>([
    [LAB.replace(/dataDir.*\n/, ''), wrapped, 'dataDir is not set'],
    [LAB.replace('tickTime=2000', 'tickTime=0'), wrapped, 'tickTime is not set'],
    [LAB.replace('tickTime=2000', 'tickTime=2s'), wrapped, 'For input string: "2s"'],
    [LAB.replace(/initLimit.*\n/, ''), wrapped, 'initLimit is not set'],
    [LAB.replace(/syncLimit.*\n/, ''), wrapped, 'syncLimit is not set'],
    [
      LAB.replace('clientPort=', 'clientPortAddress=m1\n#'),
      wrapped,
      'clientPortAddress is set but clientPort is not set',
    ],
    [
      `${LAB}minSessionTimeout=90000`,
      wrapped,
      'minSessionTimeout must not be larger than maxSessionTimeout',
    ],
    [
      `${LAB}standaloneEnabled=yes`,
      "Invalid option yes for standaloneEnabled. Choose 'true' or 'false.'",
      undefined,
    ],
    [`${LAB}peerType=leader`, 'Unrecognised peertype: leader', undefined],
    [`${LAB}electionAlg=0`, 'Invalid electionAlg value. Only 3 is supported.', undefined],
    [`${LAB}server.x=m4:1:2`, wrapped, 'For input string: "x"'],
    [`${LAB}server.4=m4:99999:1`, wrapped, 'port out of range:99999'],
    [`${LAB}server.4=m4:a:1`, 'Address unresolved: m4:a', undefined],
    [
      `${LAB}server.4=m4:1:1`,
      'Client and election port must be different! Please update the configuration file on server.4',
      undefined,
    ],
    [
      `${LAB}server.4=m4|m5:1:2`,
      'Multiple address feature is disabled, but multiple addresses were specified for sid 4',
      undefined,
    ],
    [`${LAB}group.1=1:2`, 'Server 3is not in a group', undefined],
    [`${LAB}group.1=1:2\ngroup.2=2:3`, 'Server 2is in multiple groups', undefined],
    [
      `${LAB}dynamicConfigFile=/x`,
      'parameter: server.1 must be in a separate dynamic config file',
      undefined,
    ],
    [
      `${LAB.replace(/server.*\n/g, '')}standaloneEnabled=false`,
      wrapped,
      'standaloneEnabled = false then number of participants should be >0',
    ],
    [
      'dataDir=/d\nserver.1=m1:1:2:observer\n',
      wrapped,
      'Observers w/o participants is an invalid configuration',
    ],
  ])(
    "an invalid zoo.cfg is rejected with the real server's message (case %#)",
    (text, message, cause) => {
      const error = refused(text);
      expect(error.message).toBe(message);
      expect(error.cause).toBe(cause);
    },
  );

  it('a zoo.cfg with a malformed server line is rejected', () => {
    expect(refused(`${LAB}server.4=m4:2888`).message).toBe(
      'm4:2888 does not have the form server_config or server_config;client_config where ' +
        'server_config is the pipe separated list of host:port:port or host:port:port:type and ' +
        'client_config is port or host:port',
    );
  });

  it('an invalid key is reported with its line', () => {
    expect(refused(`${LAB}# a comment\npeerType=leader`)).toMatchObject({
      key: 'peerType',
      line: 10,
    });
  });

  it('a zoo.cfg is rejected if myid is missing or not a number', () => {
    expect(refused(LAB, {}).cause).toBe('myid file is missing');
    const path = '/root/zookeeper-3.8.4/data/myid';
    expect(refused(LAB, { [path]: 'one\n' }).cause).toBe('serverid one is not a number');
    expect(refused(LAB, { [path]: '' }).cause).toBe('serverid null is not a number');
    expect(refused(LAB, { [path]: '1 \n' }).cause).toBe('serverid 1  is not a number');
  });

  it('a zoo.cfg is rejected if its dynamic file is missing', () => {
    expect(refused('dataDir=/d\ndynamicConfigFile=/nope\n')).toMatchObject({
      message: 'Error processing /nope',
      cause: '/nope (No such file or directory)',
    });
  });
});
