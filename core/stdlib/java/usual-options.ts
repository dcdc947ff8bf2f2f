/** The options that are known to start on each release that has them. tools/record/check-java-start.ts tries them on real JDKs. */

import { bytesOf } from './heap.ts';

const MIB = 2 ** 20;
const GIB = 2 ** 30;

const SWITCHES = `UseG1GC UseParallelGC UseParallelOldGC UseSerialGC UseConcMarkSweepGC UseParNewGC
  AlwaysPreTouch DisableExplicitGC ExplicitGCInvokesConcurrent ParallelRefProcEnabled ResizePLAB
  UseStringDeduplication UseCompressedOops UseNUMA UseBiasedLocking UseContainerSupport UseAdaptiveSizePolicy
  UseGCOverheadLimit ScavengeBeforeFullGC PerfDisableSharedMem UsePerfData TieredCompilation
  CMSClassUnloadingEnabled CMSParallelRemarkEnabled CMSScavengeBeforeRemark UseCMSInitiatingOccupancyOnly
  HeapDumpOnOutOfMemoryError ExitOnOutOfMemoryError CrashOnOutOfMemoryError OmitStackTraceInFastThrow
  UnlockDiagnosticVMOptions UnlockExperimentalVMOptions IgnoreUnrecognizedVMOptions PrintCommandLineFlags
  PrintGC PrintGCDetails PrintGCDateStamps PrintGCTimeStamps PrintGCCause PrintGCApplicationStoppedTime
  PrintGCApplicationConcurrentTime PrintTenuringDistribution PrintHeapAtGC PrintAdaptiveSizePolicy
  UseGCLogFileRotation`.split(/\s+/);
const TEXTS = ['HeapDumpPath', 'ErrorFile', 'OnOutOfMemoryError', 'OnError'];

/** Java starts with each value from `least` to `most`, and with none above `refusedAbove`. */
type Range = readonly [least: number, most: number, refusedAbove?: number];

const RANGES: Readonly<Record<string, Range>> = {
  MaxGCPauseMillis: [1, 100_000],
  InitiatingHeapOccupancyPercent: [0, 100, 100],
  CMSInitiatingOccupancyFraction: [0, 100],
  MaxTenuringThreshold: [1, 15, 16],
  ParallelGCThreads: [1, 128],
  ConcGCThreads: [1, 128],
  G1HeapRegionSize: [MIB, 32 * MIB],
  G1ReservePercent: [0, 50],
  G1HeapWastePercent: [0, 100],
  G1MixedGCCountTarget: [1, 100],
  G1NewSizePercent: [1, 60],
  G1MaxNewSizePercent: [5, 100],
  NewRatio: [1, 100],
  SurvivorRatio: [1, 100],
  NewSize: [16 * MIB, 256 * GIB],
  MaxNewSize: [16 * MIB, 256 * GIB],
  PermSize: [MIB, 16 * GIB],
  MaxPermSize: [MIB, 16 * GIB],
  MetaspaceSize: [MIB, 16 * GIB],
  MaxMetaspaceSize: [64 * MIB, 64 * GIB],
  MaxDirectMemorySize: [64 * MIB, 1_024 * GIB],
  ReservedCodeCacheSize: [32 * MIB, 2 * GIB],
  NumberOfGCLogFiles: [1, 1_000],
  GCLogFileSize: [8_192, 16 * GIB],
  '-Xss': [MIB / 4, 64 * MIB],
  '-Xmn': [16 * MIB, 256 * GIB],
};
/** The first of each pair must not exceed the second. */
const ORDERED = [
  ['ConcGCThreads', 'ParallelGCThreads'],
  ['G1NewSizePercent', 'G1MaxNewSizePercent'],
] as const;

const PLAIN = /^-(Xm[sx].*|server|[ed]a|verbose:(gc|class)|Xshare:(auto|off)|Xloggc:.+)$/;
const OPENS_MODULE = /^--add-(opens|exports)=[\w.]+\/[\w.]+=ALL-UNNAMED$/;
const SELECTOR = String.raw`(gc(\+(heap|age|cpu|phases|ergo))?|safepoint)\*?(=(debug|info|warning))?`;
const DECORATOR = '(time|utctime|uptime|level|tags|pid|tid)';
const OUTPUT_OPTION = String.raw`(filecount=\d{1,3}|filesize=\d+[kmgKMG]?)`;
const listOf = (item: string) => `${item}(,${item})*`;
const GC_LOG = new RegExp(
  `^-Xlog:${listOf(SELECTOR)}(:[^:]*(:(${listOf(DECORATOR)})?(:${listOf(OUTPUT_OPTION)})?)?)?$`,
);
const TO_FILE = /^(?:-Xloggc:|-Xlog:[^:]*:(?!stdout|stderr)(?:file=)?)([^:]+)/;
const OWN_PROPERTY = /^-D(java|javax|jdk|sun|com\.sun)\./;
const USUAL_PROPERTY =
  /^-D(java\.net\.preferIPv4Stack=true|java\.awt\.headless=.*|java\.security\.egd=file:.*urandom|sun\.net\.inetaddr\..*)$/;

/** @param words all options, since the limits of some depend on others */
export function isUsualOption(word: string, release: number, words: readonly string[]): boolean {
  if (word.startsWith('-D')) return !isJavaProperty(word);
  if (/^-X(ss|mn)/.test(word)) return isInRange(word.slice(0, 4), bytesOf(word));
  const [, sign, name] = /^-XX:([+-]?)(\w+)/.exec(word) ?? [];
  if (name === undefined) return [PLAIN, OPENS_MODULE, GC_LOG].some((form) => form.test(word));
  // A Java after 8 does not start if its default collector is switched off, and no other on.
  if (word === '-XX:-UseG1GC') return words.includes('-XX:+UseSerialGC');
  if (sign) return SWITCHES.includes(name) || (name === 'UseZGC' && release >= 17);
  return TEXTS.includes(name) || (isInRange(name, amountOf(word)) && isInOrder(name, words));
}

/** Whether Java itself reads the property, and may not start or connect because of it. */
export function isJavaProperty(word: string): boolean {
  return OWN_PROPERTY.test(word) && !USUAL_PROPERTY.test(word);
}

export function isAboveRange(name: string, word: string, release: number): boolean {
  // Java 8 checks it only if it uses G1.
  if (release === 8 && name === 'InitiatingHeapOccupancyPercent') return false;
  return (amountOf(word) ?? 0) > (RANGES[name]?.[2] ?? Number.POSITIVE_INFINITY);
}

/** The folder into which the option logs, if it names a file. */
export function logDirectoryOf(word: string): string | undefined {
  const [, path] = TO_FILE.exec(word) ?? [];
  if (!path) return undefined;
  return path.includes('/') ? path.slice(0, path.lastIndexOf('/')) || '/' : '.';
}

function amountOf(word = ''): number | undefined {
  return bytesOf(`-Xmx${word.split('=')[1]}`);
}

function isInRange(name: string, amount: number | undefined): boolean {
  const range = RANGES[name];
  return range !== undefined && amount !== undefined && amount >= range[0] && amount <= range[1];
}

/** The default of `ParallelGCThreads` depends on the processors, so it may be as low as 1. */
function isInOrder(name: string, words: readonly string[]): boolean {
  const given = (flag: string) =>
    amountOf(words.findLast((word) => word.startsWith(`-XX:${flag}=`)));
  const [lower, upper] = ORDERED.find((pair) => pair.some((flag) => flag === name)) ?? [];
  if (!lower || !upper) return true;
  return (given(lower) ?? 0) <= (given(upper) ?? (upper === 'ParallelGCThreads' ? 1 : 100));
}
