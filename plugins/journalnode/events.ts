/** Trace events of JournalNodes and their writers. The digests of adjacent txid ranges can be summed. */

import { t } from '../../core/plugin/index.ts';

const journal = t.text({ about: 'the journal, by its ID' });
const namespaceId = t.int({ about: 'the namespace it is for' });
const directory = t.text({ about: 'where the JournalNode stores the journal' });
const epoch = t.int({ about: 'the epoch of the writer' });
const from = t.text({ about: 'the address of the writer' });
const segment = t.int({ about: 'where the segment begins' });
const first = t.int({ about: 'the first transaction' });
const last = t.int({ about: 'the last transaction' });
const digest = t.int({ about: 'a digest of the edits' });
const promised = t.int({ about: 'the epoch that the JournalNode has promised' });

export const events = {
  formatted: t.event(
    {
      journal,
      namespaceId,
      clusterId: t.text({ about: 'the cluster it is for' }),
      directory,
    },
    (data) => `formats journal ${data.journal} for namespace ${data.namespaceId}`,
  ),
  'journal-opened': t.event(
    {
      journal,
      promised,
      writer: t.int({ about: 'the epoch of the last writer' }),
      namespaceId,
      directory,
    },
    (data) => `opens journal ${data.journal}, having promised epoch ${data.promised}`,
    { importance: 'low' },
  ),
  'epoch-promised': t.event(
    { journal, epoch, from },
    (data) => `promises epoch ${data.epoch} to ${data.from}`,
    { importance: 'low' },
  ),
  'writer-rejected': t.event(
    { journal, epoch, promised, from },
    (data) => `rejects the writer of epoch ${data.epoch}, having promised ${data.promised}`,
    { importance: 'high' },
  ),
  'segment-started': t.event(
    { journal, epoch, segment },
    (data) => `starts a segment at ${data.segment} for epoch ${data.epoch}`,
    { importance: 'low' },
  ),
  'edit-accepted': t.event(
    { journal, epoch, from, segment, first, last, digest },
    (data) => `accepts edits ${data.first} to ${data.last} of epoch ${data.epoch}`,
    { importance: 'low' },
  ),
  'segment-finalized': t.event(
    { journal, first, last, digest },
    (data) => `finalizes the segment ${data.first} to ${data.last}`,
    { importance: 'low' },
  ),
  'segment-synced': t.event(
    { journal, first, last, digest, namespaceId },
    (data) => `has fetched the segment ${data.first} to ${data.last}`,
    { importance: 'low' },
  ),
  'recovery-accepted': t.event(
    { journal, epoch, first, last, digest },
    (data) => `accepts the segment ${data.first} to ${data.last} of epoch ${data.epoch}`,
    { importance: 'low' },
  ),
  'writer-epoch': t.event(
    { journal, epoch, namespaceId },
    (data) => `is the writer of journal ${data.journal} in epoch ${data.epoch}`,
    { importance: 'low' },
  ),
  'edits-sent': t.event(
    { journal, epoch, segment, first, last, digest },
    (data) => `sends edits ${data.first} to ${data.last} to the JournalNodes`,
    { importance: 'low' },
  ),
  'edits-durable': t.event(
    { journal, epoch, segment, first, last, digest },
    (data) => `has edits ${data.first} to ${data.last} on a majority of JournalNodes`,
    { importance: 'low' },
  ),
};
