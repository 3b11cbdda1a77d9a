import type { Schemas } from '../../api/client';
import type { Tone } from '../../components/tones';
import { formatBytes, formatCount, formatDuration } from '../../text/format';

export type Asset = Schemas['Asset'];
export type Details = Schemas['AssetDetails'];
export type State = Schemas['AssetState'];
export type Version = Schemas['AssetVersion'];
type Counts = Schemas['PartitionCounts'];

export const STATES: State[] = ['fresh', 'stale', 'blocked', 'missing'];
export const TONES: Record<State, Tone> = { fresh: 'good', stale: 'warn', blocked: 'bad', missing: 'idle' };

/** Each request about assets finds out anew which of them are stale. */
export const POLL = { everyMillis: 5000 };

export function assetLink(name: string): string {
  return `/data/asset?${new URLSearchParams({ name }).toString()}`;
}

function describeReason({ kind, subject = '' }: Schemas['AssetReason'], maxAgeMillis?: number): string {
  switch (kind) {
    case 'checkFailed':
      return `check '${subject}' has failed`;
    case 'inputChanged':
      return `input ${subject} has a newer version`;
    case 'inputStale':
      return `input ${subject} is stale or blocked`;
    case 'codeChanged':
      return `its step has other code, settings, variables or locations in the workflow ${subject}`;
    case 'stepChanged':
    case 'filesChanged':
      return subject;
    case 'forced':
      return 'a forced refresh asks for it';
    case 'tooOld':
      return subject || `it is older than ${maxAgeMillis === undefined ? 'its limit' : formatDuration(maxAgeMillis)}`;
  }
}

/** The reasons in words. `codeChanged` is left out beside a `stepChanged`, which says what differs. */
export function describeReasons(reasons: Schemas['AssetReason'][], maxAgeMillis?: number): string[] {
  const hasDetails = reasons.some(({ kind }) => kind === 'stepChanged');
  return reasons
    .filter(({ kind }) => kind !== 'codeChanged' || !hasDetails)
    .map((reason) => describeReason(reason, maxAgeMillis));
}

/** The reasons why an asset or a partition is not fresh, and then its warnings. */
export function notesOf({ reasons, latest }: Pick<Asset, 'reasons' | 'latest'>, maxAgeMillis?: number): string[] {
  const warnings = latest?.checks.filter(({ passed, level }) => !passed && level === 'warn') ?? [];
  return [...describeReasons(reasons, maxAgeMillis), ...warnings.map(({ name }) => `check '${name}' warns`)];
}

/** `2026-03-01: stale`, or `2026-03-01 to 2026-03-09: 8 fresh, 1 missing` */
export function describeRange({ from, to, counts }: { from: string; to: string; counts: Counts }): string {
  const present = STATES.filter((state) => counts[state] > 0);
  if (from === to) return `${from}: ${present.join()}`;
  return `${from} to ${to}: ${present.map((state) => `${formatCount(counts[state])} ${state}`).join(', ')}`;
}

const isDigits = (text: string) => /^\d+$/.test(text);

/** The labels and values of a version's metadata. The entries of folders and models get plain words. */
export function metadataOf({ metadata }: Pick<Version, 'metadata'>): [string, string][] {
  const isModel = 'mobula.model' in metadata;
  return Object.entries(metadata).flatMap(([key, value]): [string, string][] => {
    if (key === 'mobula.model') return [];
    if (key === 'folder.files' && isDigits(value)) return [['Files', formatCount(Number(value))]];
    if (key === 'folder.bytes' && isDigits(value)) return [['Size', formatBytes(Number(value))]];
    if (key === 'folder.store') return [['Store', value]];
    if (key === 'folder.message') return [['Message', value]];
    return [[isModel ? key.replace(/^metric\./, '') : key, value]];
  });
}

/** One word of a command for a POSIX shell. */
export function shellWord(text: string): string {
  return /^[\w./:@+-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
