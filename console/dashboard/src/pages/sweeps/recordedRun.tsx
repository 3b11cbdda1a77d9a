// Parts that the pages of sweeps and of training runs share.
import { Card, Facts, Notice } from '../../components';
import { formatWord } from '../../text/format';
import { RUN_STATES, type Run } from '../runs/run';
import { formatValue, type NamedValues } from './values';
import { Link, path } from '../../app/router';

export const listFilters = [
  { name: 'text' as const, label: 'Search by name' },
  { name: 'state' as const, label: 'State', choices: RUN_STATES },
];

/** Why the run has failed or does not move. */
export function RunNote({ run: { state, note } }: { run: Run }) {
  return (
    note && (
      <Notice tone={state === 'failed' ? 'bad' : 'warn'} title={state === 'failed' && 'The run has failed'}>
        <span className="wrap">
          {note.replace(/^(its?|call) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}
        </span>
      </Notice>
    )
  );
}

interface OptionCardProps {
  of: { name: string; saved: boolean; job?: string; options: NamedValues };
}

const LONGEST_FACT = 40;

export function OptionCard({ of: { name, saved, job, options } }: OptionCardProps) {
  const all = Object.entries(options).map(([label, value]) => [formatWord(label), formatValue(value) ?? ''] as const);
  const short = all.filter(([, text]) => text.length <= LONGEST_FACT);
  return (
    <Card title="Options" actions={job && <Link to={path`/logs?job=${job}`}>Output of its last job</Link>}>
      <Facts facts={{ Name: name, 'Can be resumed': saved ? 'yes' : 'no', ...Object.fromEntries(short) }} />
      {all
        .filter((option) => !short.includes(option))
        .map(([label, text]) => (
          <div key={label}>
            <div className="muted">{label}</div>
            <code className="wrap">{text}</code>
          </div>
        ))}
    </Card>
  );
}
