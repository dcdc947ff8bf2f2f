/** Finds the configuration and the layers of an image in an OCI layout, or in the format of `docker save`. */

import { readFileSync, statSync } from 'node:fs';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { isRecord } from '../../../core/base/util/records.ts';
import type { Archive } from './archive.ts';
import { BadImage, IMAGE_LIMITS } from './bad-image.ts';
import { digestOfFile } from './tar-file.ts';

/** The architectures that Go names differently from Node. */
const ARCHITECTURES: Readonly<Record<string, string>> = { x64: 'amd64', ppc64: 'ppc64le' };
export const THIS_PLATFORM = `linux/${ARCHITECTURES[process.arch] ?? process.arch}`;
/** BuildKit lists an image's attestations as if they were images for this platform. */
const ATTESTATION_PLATFORM = 'unknown/unknown';
/** A blob is named after its digest, as are the configuration and the layers in some archives of the older format. */
const DIGEST_IN_NAME = /^(?:blobs\/sha256\/|sha256:)?([0-9a-f]{64})(?:\.json)?$/;
const SHA_256_DIGEST = /^sha256:[0-9a-f]{64}$/;
/** The annotations in which containerd and the OCI layout keep a tag. */
const TAG_ANNOTATIONS = ['io.containerd.image.name', 'org.opencontainers.image.ref.name'];
/** An index also lists signatures and other artifacts, whose configurations have other media types. */
const IMAGE_CONFIG_TYPE = /^application\/vnd\.(oci\.image\.config|docker\.container\.image)\./;

/** The settings for a container, under the names of the OCI image specification. */
export interface ImageConfig {
  readonly Entrypoint?: readonly string[] | null;
  readonly Cmd?: readonly string[] | null;
  readonly Env?: readonly string[] | null;
  readonly User?: string;
  readonly WorkingDir?: string;
  readonly StopSignal?: string;
  readonly Volumes?: Readonly<Record<string, unknown>> | null;
  readonly ExposedPorts?: Readonly<Record<string, unknown>> | null;
  /** Docker's extensions. The times are in nanoseconds, and zero means the default. */
  readonly Shell?: readonly string[] | null;
  readonly Healthcheck?: {
    readonly Test?: readonly string[] | null;
    readonly Interval?: number;
    readonly Timeout?: number;
    readonly StartPeriod?: number;
    readonly StartInterval?: number;
    readonly Retries?: number;
  } | null;
}

export interface Manifest {
  readonly id: string;
  readonly config: ImageConfig;
  /** Lowest first. `diffId` is the digest of the uncompressed layer. */
  readonly layers: readonly { readonly name: string; readonly diffId: string }[];
}

interface Platform {
  readonly os?: string;
  readonly architecture?: string;
  readonly variant?: string;
}

interface Descriptor {
  readonly digest: string;
  readonly mediaType?: string;
  readonly platform?: Platform;
  readonly annotations?: Readonly<Record<string, string>>;
}

/** An index has `manifests`, and a manifest has the other two. */
interface OciDocument {
  readonly manifests?: readonly Descriptor[];
  readonly config: Descriptor;
  readonly layers: readonly Descriptor[];
}

/** An item of manifest.json. It has the names of files in the archive. */
interface Listing {
  readonly Config: string;
  readonly Layers: readonly string[];
}

interface IndexedListing extends Listing {
  /** The same for the platforms of one image: the index that lists them, and their tag in it. */
  readonly group?: string;
  readonly variant?: string | undefined;
}

interface Candidate extends Manifest {
  readonly platform: string;
  readonly variant: string;
  readonly group: string;
}

interface ConfigDocument extends Platform {
  readonly config?: ImageConfig | null;
  readonly rootfs: { readonly diff_ids: readonly string[] };
}

/** @throws BadImage, QuorateError services/image-platform */
export async function readManifest(archive: Archive, image: string): Promise<Manifest> {
  try {
    const images = await readImages(archive);
    if (images.length === 0) throw new BadImage('it has no image');

    const matches = images.filter(isForThisPlatform);
    if (!areVariantsOfOneImage(matches)) throw new BadImage('it has several images');
    // The OCI specification says to take the first match.
    const [found] = matches;
    if (found) return found;

    const platforms = unique(images.map(({ platform }) => platform)).join(', ');
    const facts = { image, found: platforms, wanted: THIS_PLATFORM };
    throw new QuorateError('services/image-platform', facts);
  } catch (error) {
    // A missing field, one of the wrong type, or lists that are nested too deeply to be printed.
    if (error instanceof TypeError || error instanceof RangeError)
      throw new BadImage('its manifest is malformed');
    throw error;
  }
}

function isForThisPlatform({ platform }: Candidate): boolean {
  return platform === THIS_PLATFORM;
}

function areVariantsOfOneImage(images: readonly Candidate[]): boolean {
  const variants = new Set(images.map(({ variant }) => variant));
  return variants.size === images.length && images.every(({ group }) => group === images[0]!.group);
}

/**
 * Newer releases of Docker write both formats. Only manifest.json is sure to list just what the archive contains, but it
 * has a single platform of each image, by preference that of the machine which saved it.
 */
async function readImages(archive: Archive): Promise<Candidate[]> {
  const [hasListings, hasIndex] = [archive('manifest.json'), archive('index.json')];
  if (!hasListings && !hasIndex) throw new BadImage('it has neither manifest.json nor index.json');

  const listings = hasListings ? await readDocument<Listing[]>(archive, 'manifest.json') : [];
  const listed = await readAllListed(archive, listings);
  if (!hasIndex || listed.some(isForThisPlatform)) return listed;

  // A platform may have its manifest, but not its files. If no image is complete, reading one names what it lacks.
  const indexed = await listInIndex(archive);
  const complete = indexed.filter(({ Config, Layers }) => [Config, ...Layers].every(archive));
  const isAnyComplete = listed.length + complete.length > 0;
  return [...listed, ...(await readAllListed(archive, isAnyComplete ? complete : indexed))];
}

async function listInIndex(archive: Archive): Promise<IndexedListing[]> {
  const listings: IndexedListing[] = [];
  const seen = new Set<string>();

  const visit = async (name: string, origin: Omit<IndexedListing, keyof Listing>) => {
    // An index may list platforms that were not copied.
    if (seen.has(name) || !archive(name)) return;
    seen.add(name);

    const { manifests, config, layers } = await readDocument<OciDocument>(archive, name);
    if (!manifests && (!config.mediaType || IMAGE_CONFIG_TYPE.test(config.mediaType)))
      listings.push({ Config: blobName(config), Layers: layers.map(blobName), ...origin });

    for (const item of manifests ?? []) {
      const group = [name, ...TAG_ANNOTATIONS.map((key) => item.annotations?.[key])].join();
      if (platformOf(item.platform) !== ATTESTATION_PLATFORM)
        await visit(blobName(item), { group, variant: item.platform?.variant });
    }
  };

  await visit('index.json', {});
  return listings;
}

/** One at a time, since a long list would use up the file descriptors. */
async function readAllListed(
  archive: Archive,
  listings: readonly IndexedListing[],
): Promise<Candidate[]> {
  const images: Candidate[] = [];
  for (const listing of uniqueBy(listings, ({ Config }) => archive(Config)))
    images.push(await readListed(archive, listing));
  return images;
}

async function readListed(
  archive: Archive,
  { Config, Layers, group = Config, variant }: IndexedListing,
): Promise<Candidate> {
  const document = await readDocument<ConfigDocument>(archive, Config);
  const diffIds = document.rootfs.diff_ids;
  if (!isTextList(Layers) || !isTextList(diffIds)) throw new BadImage('its manifest is malformed');
  if (diffIds.length !== Layers.length)
    throw new BadImage(`it lists ${Layers.length} layers, but ${diffIds.length} digests`);

  const config = document.config ?? {};
  if (!isWellFormed(config)) throw new BadImage('its configuration is malformed');

  return {
    id: await digestOfFile(archive(Config)!),
    config,
    layers: Layers.map((name, at) => ({ name, diffId: diffIds[at]! })),
    platform: platformOf(document),
    variant: variant ?? document.variant ?? '',
    group,
  };
}

function isWellFormed(config: ImageConfig): boolean {
  const { Entrypoint, Cmd, Env, User, WorkingDir, StopSignal, Volumes } = config;
  const { ExposedPorts, Shell, Healthcheck } = config;
  const { Test, Interval, Timeout, StartPeriod, StartInterval, Retries } = Healthcheck ?? {};
  return (
    [config, Volumes ?? {}, ExposedPorts ?? {}, Healthcheck ?? {}].every(isRecord) &&
    [Entrypoint, Cmd, Env, Shell, Test].every((list) => isTextList(list ?? [])) &&
    isTextList([User, WorkingDir, StopSignal].map((text) => text ?? '')) &&
    [Interval, Timeout, StartPeriod, StartInterval, Retries].every((n) => Number.isInteger(n ?? 0))
  );
}

function isTextList(value: unknown): boolean {
  return Array.isArray(value) && value.every((item) => typeof item === 'string');
}

function platformOf({ os, architecture }: Platform = {}): string {
  return `${os}/${architecture}`;
}

function blobName({ digest }: Descriptor): string {
  if (!SHA_256_DIGEST.test(digest)) throw new BadImage(`\`${digest}\` is no SHA-256 digest`);
  return `blobs/${digest.replace(':', '/')}`;
}

async function readDocument<T>(archive: Archive, name: string): Promise<T> {
  const path = await findVerified(archive, name);
  const { documentMebibytes } = IMAGE_LIMITS;
  if (statSync(path).size > documentMebibytes * 2 ** 20)
    throw new BadImage(`${name} has more than ${documentMebibytes} MiB`);

  try {
    const document: unknown = JSON.parse(readFileSync(path, 'utf8'));
    if (isRecord(document) || Array.isArray(document)) return document as T;
  } catch {}
  throw new BadImage(`${name} is no JSON document`);
}

/** Returns the path of a file, after checking the digest in its name, if there is one. @throws BadImage */
export async function findVerified(archive: Archive, name: string): Promise<string> {
  const path = archive(name);
  if (path === undefined) throw new BadImage(`it lacks ${name}`);

  const [, hex] = DIGEST_IN_NAME.exec(name) ?? [];
  if (hex !== undefined && (await digestOfFile(path)) !== `sha256:${hex}`)
    throw new BadImage(`${name} does not match its digest`);
  return path;
}
