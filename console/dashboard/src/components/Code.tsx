import { useLayoutEffect, useRef } from 'react';
import { Icon } from './Icon';
import { toast } from './toast';
import './Code.css';

async function copy(text: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(text);
    toast('good', 'Copied.');
  } catch {
    toast('warn', 'The browser does not allow this page to copy. Select the text and copy it yourself.');
  }
}

export function CopyButton({ text }: { text: string }) {
  return (
    <button type="button" className="button small quiet" aria-label="Copy" title="Copy" onClick={() => void copy(text)}>
      <Icon name="copy" size={14} />
    </button>
  );
}

interface CodeProps {
  text: string;
  maxHeight?: number;
  /** Wraps long lines and shows the end first, where programs print the cause. */
  isError?: boolean;
}

/** Preformatted text, such as a stack trace or JSON, that scrolls above `maxHeight` pixels. */
export function Code({ text, maxHeight = 360, isError }: CodeProps) {
  const box = useRef<HTMLPreElement>(null);
  useLayoutEffect(() => {
    if (isError) box.current?.scrollTo({ top: box.current.scrollHeight });
  }, [text, isError]);
  return (
    <div className="code">
      <pre ref={box} className={isError ? 'wrap' : undefined} tabIndex={0} style={{ maxHeight }}>
        {text}
      </pre>
      <CopyButton text={text} />
    </div>
  );
}
