import { path } from '../../app/paths';

/** The name of some actors by key. */
export interface Name {
  namespace: string;
  name: string;
}

const ESCAPES: Record<string, string> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

/** Writes line breaks, control characters and changes of direction as escapes, as the command line does. */
export function printable(text: string): string {
  return text.replace(
    /[\p{Cc}\p{Zl}\p{Zp}\u202a-\u202e\u2066-\u2069]/gu,
    (character) => ESCAPES[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}

export function title({ namespace, name }: Name): string {
  return printable(namespace === 'default' ? name : `${name} (${namespace})`);
}

export function keysLink({ namespace, name }: Name): string {
  return path`/keys/list?name=${name}&namespace=${namespace}`;
}

export function keyLink({ namespace, name }: Name, key: string): string {
  return path`/keys/key?name=${name}&namespace=${namespace}&key=${key}`;
}
