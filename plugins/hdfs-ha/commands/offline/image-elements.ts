/** `PBImageXmlWriter`: an image as `hdfs oiv -p XML` shows it. */

import { REVISION } from '../../../hadoop-common/api.ts';
import {
  DEFAULT_EC_POLICY,
  ERASURE_CODING_POLICIES,
  type ErasureCodingPolicy,
} from '../../erasure/policies.ts';
import { ROOT_INODE_ID } from '../../namenode/namesystem/fs-directory.ts';
import type { ImageContent, ImageInode } from '../../namenode/namesystem/image-content.ts';
import { decodeReplication } from '../../namenode/namesystem/inode.ts';
import { blockIdText } from '../../protocols/block-names.ts';
import { textOfHex, type XAttr } from '../../protocols/xattr.ts';
import { type Elements, inline } from './xml-record.ts';

const STORAGE_POLICY_XATTR = 'system.hsm.block.storage.policy.id';
const FIRST_STAMP = 1_000;
/** `Long.MAX_VALUE` */
const NO_QUOTA = '9223372036854775807';

interface Quota {
  readonly names: number;
  readonly space: number;
}

export interface ShownInode extends ImageInode {
  /** The last part of the path. */
  readonly name: string;
  readonly parent: number;
  readonly quota: Quota | undefined;
  readonly storagePolicy: number;
  readonly xattrs: readonly XAttr[];
}

/** All inodes by id, with the root. */
export function shownInodes(image: ImageContent): readonly ShownInode[] {
  const { rootMtime: mtime, rootPermissions: permissions } = image.header;
  const root = { id: ROOT_INODE_ID, path: '/', mtime, permissions, isFile: false, file: undefined };
  const inodes = [root, ...image.inodes];
  const tail = image.tail();

  const quotas = new Map(tail.quotas.map(({ path, ...quota }) => [path, quota]));
  const attributes = new Map(tail.attributes.map((attribute) => [attribute.path, attribute]));
  const ids = new Map(inodes.map(({ id, path }) => [path, id]));
  const shown = inodes.map((inode) => {
    const { path } = inode;
    const at = path.lastIndexOf('/');
    const parent = path === '/' ? 0 : ids.get(path.slice(0, at) || '/')!;
    const { storagePolicy = 0, xattrs = [] } = attributes.get(path) ?? {};
    const name = path.slice(at + 1);
    return { ...inode, name, parent, quota: quotas.get(path), storagePolicy, xattrs };
  });
  return shown.sort((a, b) => a.id - b.id);
}

/** The quotas of a directory, -1 for none. The root always has a name quota. */
export function quotaOf({ id, quota }: ShownInode): readonly [names: string, space: string] {
  const names = quota?.names ?? -1;
  return [names < 0 && id === ROOT_INODE_ID ? NO_QUOTA : `${names}`, `${quota?.space ?? -1}`];
}

export function imageXml(image: ImageContent, namespaceId: string, txid: number): string {
  const { stamp, lastBlockId, lastInodeId } = image.header;
  const inodes = shownInodes(image);

  // Omits the default policy, which is enabled by the configuration rather than stored in the image.
  const enabled = (image.tail().erasure[0]?.enabled ?? []).filter((id) => id !== DEFAULT_EC_POLICY);
  const version = { layoutVersion: -66, onDiskVersion: 1, oivRevision: REVISION };
  const names = {
    namespaceId,
    genstampV1: FIRST_STAMP,
    genstampV2: stamp,
    genstampV1Limit: 0,
    lastAllocatedBlockId: lastBlockId,
    txid,
  };
  const open = inodes.filter(({ file }) => file?.writer);
  const openXml = open.map(({ id, path }) => line({ inode: { id, path } })).join('');

  return `<?xml version="1.0"?>
<fsimage><version>${inline(version)}</version>
<NameSection>${inline(names)}</NameSection>
<ErasureCodingSection>
${[...ERASURE_CODING_POLICIES]
  .sort((a, b) => a.id - b.id)
  .map((policy) => policyXml(policy, enabled.includes(policy.id)))
  .join('\n')}
</ErasureCodingSection>

<INodeSection><lastInodeId>${lastInodeId}</lastInodeId><numInodes>${inodes.length}</numInodes>${inodes.map(inodeXml).join('')}</INodeSection>
<INodeReferenceSection></INodeReferenceSection><SnapshotSection><snapshotCounter>0</snapshotCounter><numSnapshots>0</numSnapshots></SnapshotSection>
<INodeDirectorySection>${directories(inodes)}</INodeDirectorySection>
<FileUnderConstructionSection>${openXml}</FileUnderConstructionSection>
<SecretManagerSection><currentId>0</currentId><tokenSequenceNumber>0</tokenSequenceNumber><numDelegationKeys>0</numDelegationKeys><numTokens>0</numTokens></SecretManagerSection><CacheManagerSection><nextDirectiveId>1</nextDirectiveId><numDirectives>0</numDirectives><numPools>0</numPools></CacheManagerSection>
</fsimage>

`;
}

const line = (elements: Elements): string => `${inline(elements)}\n`;

function policyXml(policy: ErasureCodingPolicy, isEnabled: boolean): string {
  const { id, name, codec, cellBytes, dataUnits, parityUnits } = policy;
  const state = isEnabled ? 'ENABLED' : 'DISABLED';
  return `<erasureCodingPolicy>
<policyId>${id}</policyId><policyName>${name}</policyName><cellSize>${cellBytes}</cellSize><policyState>${state}</policyState><ecSchema>
<codecName>${codec}</codecName><dataUnits>${dataUnits}</dataUnits><parityUnits>${parityUnits}</parityUnits></ecSchema>
</erasureCodingPolicy>
`;
}

/** The storage policy of a directory is shown as an extended attribute, too. */
function xattrsXml({ file, storagePolicy, xattrs }: ShownInode): string {
  const policy = storagePolicy.toString(16).padStart(2, '0');
  const all = [...xattrs];
  if (!file && storagePolicy > 0) all.push({ name: STORAGE_POLICY_XATTR, value: policy });
  if (all.length === 0) return '';
  const xattr = all.map(({ name, value }) => {
    const dot = name.indexOf('.');
    const ns = name.slice(0, dot).toUpperCase();
    return { ns, name: name.slice(dot + 1), val: mangle(textOfHex(value)) };
  });
  return inline({ xattrs: { xattr } });
}

/** `XMLUtils.mangleXmlString`: escapes the characters that XML does not allow. */
function mangle(text: string): string {
  const code = (character: string) => character.charCodeAt(0).toString(16).padStart(4, '0');
  return text.replace(/[^\t\n\r -[\]-\ud7ff\ue000-\ufffd]/g, (char) => `\\${code(char)};`);
}

function inodeXml(inode: ShownInode): string {
  const { file, id, mtime, name, permissions, storagePolicy } = inode;
  const { owner, group, mode } = permissions;
  const permission = `${owner}:${group}:${mode.toString(8).padStart(4, '0')}`;

  if (!file) {
    const [nsquota, dsquota] = quotaOf(inode);
    const start = inline({ id, type: 'DIRECTORY', name, mtime, permission });
    return `<inode>${start}${xattrsXml(inode)}${inline({ nsquota, dsquota })}</inode>\n`;
  }

  const { atime, blocks, blockSize: preferredBlockSize, writer } = file;
  const { replication, ecPolicy } = decodeReplication(file.replication);
  const start = inline({
    id,
    type: 'FILE',
    name,
    replication,
    mtime,
    atime,
    preferredBlockSize,
    permission,
  });

  const lines = blocks.map(({ id, bytes, stamp }) =>
    line({ block: { id: blockIdText(id), genstamp: stamp, numBytes: bytes } }),
  );
  const stored = lines.length > 0 ? `<blocks>${lines.join('')}</blocks>\n` : '';
  const striped = ecPolicy ? inline({ blockType: 'STRIPED', erasureCodingPolicyId: ecPolicy }) : '';
  const client = writer && { clientName: writer.clientName, clientMachine: writer.clientMachine };
  const open = client ? line({ 'file-under-construction': client }) : '';
  return `<inode>${start}${xattrsXml(inode)}${stored}<storagePolicyId>${storagePolicy}</storagePolicyId>${striped}${open}</inode>\n`;
}

function directories(inodes: readonly ShownInode[]): string {
  const children = new Map<number, ShownInode[]>();
  for (const inode of inodes) {
    const known = children.get(inode.parent);
    if (known) known.push(inode);
    else children.set(inode.parent, [inode]);
  }
  return inodes
    .flatMap(({ id }) => {
      const own = children.get(id)?.sort((a, b) => (a.name < b.name ? -1 : 1));
      return own ? line({ directory: { parent: id, child: own.map((child) => child.id) } }) : [];
    })
    .join('');
}
