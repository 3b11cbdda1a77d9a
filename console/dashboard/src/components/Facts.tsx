import type { ReactNode } from 'react';
import { Link } from '../app/router';
import type { Tone } from './tones';
import './Facts.css';

/** Labelled values in as many columns as fit. Facts without a value are left out. */
export function Facts({ facts }: { facts: Record<string, ReactNode> }) {
  return (
    <dl className="facts">
      {Object.entries(facts)
        .filter(([, value]) => value != null && value !== false && value !== '')
        .map(([label, value]) => (
          <div key={label}>
            <dt>{label}</dt>
            <dd>{typeof value === 'string' ? breakAtSlashes(value) : value}</dd>
          </div>
        ))}
    </dl>
  );
}

/** Lets a long path or URL wrap after a slash, and not within a word. */
function breakAtSlashes(text: string): ReactNode {
  return text.split(/(?<=\/)(?!\/)/).flatMap((part, index) => (index === 0 ? [part] : [<wbr key={index} />, part]));
}

/** A row of `Stat`s. */
export function Stats({ children }: { children: ReactNode }) {
  return <div className="stats">{children}</div>;
}

interface StatProps {
  label: string;
  value: ReactNode;
  /** Muted text after the value, such as `of 12`. */
  unit?: ReactNode;
  tone?: Tone;
  to?: string;
  /** A line of detail or a bar below the value. */
  children?: ReactNode;
}

/** One large figure. */
export function Stat({ label, value, unit, tone, to, children }: StatProps) {
  const content = (
    <>
      <span className="muted">{label}</span>
      <span className="stat-figure">
        <strong className={tone && `toned tone-${tone}`}>{value}</strong> <span className="muted nowrap">{unit}</span>
      </span>
      {children && <div className="stat-detail">{children}</div>}
    </>
  );
  return to ? (
    <Link className="stat" to={to}>
      {content}
    </Link>
  ) : (
    <div className="stat">{content}</div>
  );
}
