import type { Tone } from './tones';

export interface LogLine {
  text: string;
  /** Muted text before the line, such as a time or a step. */
  prefix?: string;
  tone?: Tone;
}

/** The newest lines of a log, and the number of older ones that were dropped. */
export interface LogBuffer {
  lines: readonly LogLine[];
  dropped: number;
}

export const MAX_LINES = 20_000;
export const MAX_LINE_LENGTH = 1000;

// eslint-disable-next-line no-control-regex
export const TERMINAL_CODES = /\u001b\[[0-9;?]*[A-Za-z]|\r/g;

/** Adds lines. It splits them at line breaks and at `MAX_LINE_LENGTH`, and removes the colour codes of terminals. */
export function appendLines(buffer: LogBuffer, added: readonly (string | LogLine)[]): LogBuffer {
  if (added.length === 0) return buffer;
  const lines = [...buffer.lines];
  for (const entry of added) {
    const line = typeof entry === 'string' ? { text: entry } : entry;
    for (const text of line.text.replace(TERMINAL_CODES, '').replace(/\n$/, '').split('\n')) {
      const tone = line.tone ?? toneOfLine(text);
      for (let start = 0; start === 0 || start < text.length; start += MAX_LINE_LENGTH) {
        lines.push({ ...line, tone, text: text.slice(start, start + MAX_LINE_LENGTH) });
      }
    }
  }
  const excess = Math.max(0, lines.length - MAX_LINES);
  return { lines: lines.slice(excess), dropped: buffer.dropped + excess };
}

function toneOfLine(text: string): Tone | undefined {
  if (/\b(ERROR|SEVERE|FATAL)\b|\w(Exception|Error)(:|$)/.test(text)) return 'bad';
  return /\bWARN(ING)?\b/.test(text) ? 'warn' : undefined;
}

/** Splits a text around a search term, ignoring case. The parts at odd indexes are the matches. */
export function splitAtMatches(text: string, term: string): string[] {
  return term ? text.split(new RegExp(`(${term.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')})`, 'i')) : [text];
}
