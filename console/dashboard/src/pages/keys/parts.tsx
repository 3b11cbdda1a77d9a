import { useQueryParam } from '../../app/router';
import { formatCount } from '../../text/format';
import { printable, type Name } from './keys';
import './keys.css';

export const ALL_NAMES = { label: 'Actors by key', to: '/keys' };

/** Each request waits for a write of the journal. */
export const EVERY_MILLIS = 10_000;

/** The name in the address. */
export function useName(): Name {
  const [name] = useQueryParam('name');
  const [namespace] = useQueryParam('namespace', 'default');
  return { name, namespace };
}

export function KeyText({ text }: { text: string }) {
  return <bdi className="key-text">{printable(text)}</bdi>;
}

export function firstOf(shown: unknown[], count: number): string | false {
  return count > shown.length && `the first ${shown.length} of ${formatCount(count)}`;
}
