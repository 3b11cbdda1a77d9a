import type { Schemas } from '../../api/client';
import { Card } from '../../components';
import { formatCount, plural } from '../../text/format';

const isNumeric = (type: string) => /^(U?(TINY|SMALL|BIG|HUGE)?INT(EGER)?$|FLOAT$|DOUBLE$|DECIMAL)/i.test(type);

/** The rows that were recorded with a version. Values are shown as they were recorded, without rounding. */
export function FirstRows({ preview, partition }: { preview: Schemas['TablePreview']; partition?: string }) {
  const { columns, columnCount, rows, rowCount } = preview;
  const part = (shown: number, all: number, noun: string) =>
    (shown < all ? `${formatCount(shown)} of ` : '') + plural(all, noun);
  const classes = columns.map(({ type }) => (isNumeric(type) ? 'numeric' : undefined));
  return (
    <Card flush>
      <div className="table-scroll" tabIndex={0} role="region" aria-label="First rows">
        <table className="table first-rows" aria-label="First rows">
          <thead>
            <tr>
              {columns.map(({ name, type }, index) => (
                <th key={index} scope="col" className={classes[index]}>
                  <strong>{name}</strong>
                  <div>{type}</div>
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map((row, number) => (
              <tr key={number}>
                {row.map((text, index) => (
                  <td key={index} className={classes[index]}>
                    {text === 'NULL' ? <span className="muted">{text}</span> : text}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      </div>
      <p className="table-footer wrap">
        {part(rows.length, rowCount, 'row')}, {part(columns.length, columnCount, 'column')}
        {partition && `, in partition ${partition}`}
      </p>
    </Card>
  );
}
