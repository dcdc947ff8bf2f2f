/** Detects a cluster's software versions from container image tags, distribution names and paths. */

import { unique } from '../../core/base/util/lists.ts';
import { toPosixPath } from '../../core/base/util/paths.ts';
import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import {
  declaredProducts,
  fullVersion,
  type Product,
  releaseLine,
  runningProducts,
  VERSION_PATTERN,
  type Versions,
} from '../../core/plugin/declarations/releases.ts';
import type { Statement } from '../../core/plugin/declarations/statement.ts';
import { compareVersions, versionNumbers } from '../../core/simulator/host/release.ts';
import type { ImportInput } from '../source-files/input.ts';
import type { SourceContents } from './reading.ts';
import { assume } from './wordings.ts';

interface Evidence {
  readonly version: string;
  /** Where the version was found, such as an image. */
  readonly shownBy: Statement;
  /** The name of the file that has it, if one does. */
  readonly file?: string;
  /** Set if the version is the base of this distribution. */
  readonly distribution?: string;
}

export interface FoundRelease extends Evidence {
  readonly product: Product;
  /** Equally strong evidence for other release lines. */
  readonly conflicts: readonly Evidence[];
}

/** The parts of a source that can show a version. */
interface VersionSources {
  /** Container images and the names of vendor stacks. */
  readonly software: readonly string[];
  readonly files: readonly Required<Place>[];
  readonly confPaths: readonly Place[];
}

const VERSION = String.raw`(\d+\.\d+(?:\.\d+)?(?:-hadoop[23]\b)?)`;
/** Matches a distribution's name and version, as in `HDP-2.6`, `/usr/hdp/3.1.5.0-152` or `CDH-6.3.2`. */
const DISTRIBUTION = /\b(HDP|CDH|BIGTOP)[-/](\d+\.\d+)(\.\d+)?(?:\.\d+)*/gi;
/** The first versions of Cloudera Manager's API give only this. */
const CDH_MAJOR_VERSION = /^CDH\d+$/;
const COMMENT = /<!--.*?-->|^\s*#.*?$/gms;
const PROSE_FILE = /(^|\/)(README|NOTICE|LICENSE|CHANGE)[^/]*$/i;
const BASE_IMAGE = /^FROM\s+(?:--\S+\s+)?(\S+)/gm;
const REPOSITORY_AND_TAG = /([^/:@]+):([^/:@]+)(?:@.*)?$/;
/** Matches images of third-party tools, whose tags are not versions of the product. */
const TOOL_IMAGE = /exporter|operator|navigator|proxy|-ui\b/;
/** Their tags are versions of Confluent Platform. */
const CONFLUENT_IMAGE = /^cp-/;

/**
 * Returns the detected release of each product. Only the strongest kind of evidence that yields a plausible version is
 * used. If it yields several, the oldest wins, and those from other release lines become `conflicts`.
 * @param texts the text of each input file, keyed by name
 */
export function findReleases(
  input: ImportInput,
  plugins: readonly PluginDefinition[],
  reading: SourceContents,
  texts: ReadonlyMap<string, string>,
): FoundRelease[] {
  const sources = {
    software: reading.software ?? [],
    files: searchableFiles(texts),
    confPaths: realConfPaths(input, reading),
  };

  return declaredProducts(plugins).flatMap((product) => {
    const strongestFirst = [
      inDaemonReports(product, plugins, reading),
      ...evidenceByStrength(product, sources),
    ];
    return chooseRelease(product, strongestFirst) ?? [];
  });
}

/** Leaves out prose and comments, which mention versions that are not in use. */
function searchableFiles(texts: ReadonlyMap<string, string>): Required<Place>[] {
  return [...texts]
    .filter(([name]) => !PROSE_FILE.test(name))
    .map(([name, text]) => ({ name, text: text.replace(COMMENT, '') }));
}

/** Resolves symlinks, since `/opt/hadoop` often points to a directory that has the version in its name. */
function realConfPaths(input: ImportInput, { copies }: SourceContents): Place[] {
  const paths = unique(copies.flatMap(({ path }) => path ?? []));
  return paths.map((path) => ({ text: toPosixPath(input.realPathOf(path)) }));
}

/** Strongest first. Paths in files come last, since data directories keep their names after an upgrade. */
function evidenceByStrength(
  product: Product,
  { software, files, confPaths }: VersionSources,
): Evidence[][] {
  return [
    software.flatMap((image) => inImage(product, image)),
    software.flatMap((stack) =>
      inDistribution(product, stack, (sign) => assume('by-stack', { sign })),
    ),
    searchFiles(product, files, inBaseImages),
    confPaths.flatMap((path) => inPaths(product, path)),
    searchFiles(product, files, inVariables),
    searchFiles(product, files, inPaths),
  ];
}

function searchFiles(
  product: Product,
  files: readonly Required<Place>[],
  search: (product: Product, file: Required<Place>) => Evidence[],
): Evidence[] {
  return files.flatMap((file) =>
    search(product, file).map((evidence) => ({ ...evidence, file: file.name })),
  );
}

function chooseRelease(
  product: Product,
  strongestFirst: readonly Evidence[][],
): FoundRelease | undefined {
  for (const evidence of strongestFirst) {
    const plausible = evidence.filter(({ version }) => isPlausible(product, version));
    const [oldest, ...newer] = plausible.sort((a, b) => compareVersions(a.version, b.version));
    if (!oldest) continue;

    const conflictsByLine = new Map(newer.map((other) => [releaseLine(other.version), other]));
    conflictsByLine.delete(releaseLine(oldest.version));

    const version = fullVersion(product, oldest.version);
    return { ...oldest, version, product, conflicts: [...conflictsByLine.values()] };
  }

  return undefined;
}

/** Returns the name of the vendor's distribution, as the source spells it. */
export function findDistribution(
  { software = [] }: SourceContents,
  texts: ReadonlyMap<string, string>,
): string | undefined {
  const files = searchableFiles(texts).map(({ text }) => text);
  const [exact] = [...software, ...files].join('\n').match(DISTRIBUTION) ?? [];
  return exact ?? software.find((name) => CDH_MAJOR_VERSION.test(name));
}

/**
 * Returns an assumption for each product whose version in a vendor distribution is unknown. The version cannot be
 * estimated, since one Cloudera release may skip three Hadoop releases.
 */
export function unknownReleases(
  products: readonly Product[],
  releases: readonly FoundRelease[],
  sign: string | undefined,
): Assumption[] {
  if (sign === undefined) return [];

  return products
    .filter((product) => !releases.some((release) => release.product === product))
    .map(({ name, title, modelled }) => ({
      ...assume('unknown-release', { product: title, sign, modelled }),
      summary: `${title} ${modelled}`,
      affects: { verdicts: 'defaults' },
      supply: `\`--software ${name}=VERSION\`, or the running cluster's URL instead`,
    }));
}

export function versionsByProduct(releases: readonly FoundRelease[]): Versions {
  return Object.fromEntries(releases.map(({ product, version }) => [product.name, version]));
}

/** Describes which version was assumed and why, for reports and the cluster file. */
export function describeRelease({ product, version, shownBy, conflicts }: FoundRelease): Statement {
  const facts = { product: product.title, version, shownBy };
  if (conflicts.length === 0) return assume('release', facts);
  const others = conflicts.map((other) =>
    assume('other-release', { version: other.version, shownBy: other.shownBy }),
  );
  return assume('oldest-release', { ...facts, others });
}

function inDaemonReports(
  product: Product,
  plugins: readonly PluginDefinition[],
  { releases = [] }: SourceContents,
): Evidence[] {
  return releases
    .filter(
      ({ role, version }) =>
        runningProducts(plugins, [role]).includes(product) && VERSION_PATTERN.test(version),
    )
    .map(({ version }) => ({ version, shownBy: assume('by-daemons') }));
}

function inBaseImages(product: Product, { text }: Place): Evidence[] {
  return [...text.matchAll(BASE_IMAGE)].flatMap(([, image = '']) => inImage(product, image));
}

/** Accepts versions from the product's `oldest` up to one major version past the last that is `covered`. */
function isPlausible({ oldest, covered }: Product, version: string): boolean {
  const nextMajor = versionNumbers(covered.at(-1)!)[0] + 1;
  return compareVersions(version, oldest) >= 0 && versionNumbers(version)[0] <= nextMajor;
}

/** Finds the version in the product's own image. Skips images like `spark:3.5.0-hadoop3.2` that have only a client. */
function inImage({ name }: Product, image: string): Evidence[] {
  const [, repository = '', tag = ''] = REPOSITORY_AND_TAG.exec(image) ?? [];
  const isOwn = new RegExp(`^(apache-|docker-)?${name}`).test(repository);
  if (!isOwn || TOOL_IMAGE.test(repository)) return [];
  // A tag may start with the image's own version, as in `2.0.0-hadoop3.2.1-java8`, so try `<name><version>` first.
  const [, version] =
    new RegExp(`${name}[-_]?${VERSION}`).exec(tag) ?? new RegExp(`^v?${VERSION}`).exec(tag) ?? [];
  return version ? [{ version, shownBy: assume('by-image', { repository, tag }) }] : [];
}

/** Finds a full version directly after the product's name, as in `lab/data:spark3.5.0-hadoop3.4.1`. */
function inCustomImage({ name }: Product, image: string): Evidence[] {
  const [, repository = '', tag = ''] =
    REPOSITORY_AND_TAG.exec(image) ?? REPOSITORY_AND_TAG.exec(`${image}:latest`) ?? [];
  const namedVersion = new RegExp(String.raw`${name}[-_]?v?(\d+\.\d+\.\d+)`, 'i');
  const [, version] = namedVersion.exec(`${repository}:${tag}`) ?? [];
  return version ? [{ version, shownBy: assume('by-image', { repository, tag }) }] : [];
}

/**
 * Returns the release that these images suggest. It is a guess, since a version may be that of a bundled client, of the
 * image or of another product, as in `spark-hadoop:3.4.1`.
 */
export function suggestedRelease(
  product: Product,
  images: readonly string[],
): FoundRelease | undefined {
  const bareVersions = images.flatMap((image) => {
    const [, repository = '', tag = ''] = REPOSITORY_AND_TAG.exec(image) ?? [];
    const [, version] = new RegExp(`^v?${VERSION}`).exec(tag) ?? [];
    const isRelated = repository.includes(product.name) && !TOOL_IMAGE.test(repository);
    if (!version || !isRelated || CONFLUENT_IMAGE.test(repository)) return [];
    return { version, shownBy: assume('by-image', { repository, tag }) };
  });

  const namedVersions = images.flatMap((image) => inCustomImage(product, image));
  return chooseRelease(product, [namedVersions, bareVersions]);
}

function inDistribution(
  product: Product,
  text: string,
  shownBy: (sign: string) => Statement,
): Evidence[] {
  return [...text.matchAll(DISTRIBUTION)].flatMap(([sign, vendor = '', line, patch = '']) => {
    const stack = `${vendor.toUpperCase()}-${line}`;
    const version = product.distributions[stack + patch] ?? product.distributions[stack];
    return version ? { version, shownBy: shownBy(sign), distribution: sign } : [];
  });
}

interface Place {
  readonly text: string;
  /** The file that has the text. Undefined if the text is the path of the source. */
  readonly name?: string;
}

/** Finds versions in variables such as `HADOOP_VERSION=3.3.6` and `HADOOP_HOME=/opt/hadoop-3.3.6`. */
function inVariables({ name }: Product, { text, name: file }: Required<Place>): Evidence[] {
  const value = `(?:VERSION[= ]["']?|HOME[= ]\\S*/(?:apache-)?${name}[-_]?)${VERSION}`;
  // The lookahead only captures the variable's full name, for the message. The second group is the version.
  const pattern = new RegExp(`\\b(?=(${name}_[A-Z]+))${name}_${value}`, 'gi');
  return [...text.matchAll(pattern)].map(([, variable = '', version = '']) => ({
    version,
    shownBy: assume('by-variable', { variable, file }),
  }));
}

/** Finds versions in the names of folders and archives of the product, or of a distribution. */
function inPaths(product: Product, { text, name: file }: Place): Evidence[] {
  const shownBy = (sign: string) =>
    file === undefined
      ? assume('by-own-path', { sign })
      : assume('by-path-in-file', { sign, file });

  // Skip matches after `//`, which are host names such as `hadoop3.10.example.com`.
  const pattern = new RegExp(`(?<=(?<!/)/)(?:apache-)?${product.name}[-_/]?${VERSION}`, 'g');
  // The name of a download, as in `COPY zookeeper-3.4.14.tar.gz` or `DISTRO_NAME=zookeeper-3.4.10`.
  const download = new RegExp(
    `(?<=[\\s="'])(?:apache-)?${product.name}-(\\d+\\.\\d+\\.\\d+)(?=-bin|\\.t|[\\s"'])`,
    'g',
  );
  const productEvidence = [...text.matchAll(pattern), ...text.matchAll(download)].map(
    ([sign, version = '']) => ({
      version,
      shownBy: shownBy(sign),
    }),
  );
  return [...productEvidence, ...inDistribution(product, text, shownBy)];
}
