import { useState, type ReactNode } from 'react'
import { NumberPager } from '../../list'
import { Section } from '../../parts'

const pageSize = 20

type Column<Row> = { name: string; cell: (row: Row) => ReactNode }
type Props<Row> = { title: string; aside?: ReactNode; columns: Column<Row>[]; rows: Row[] }

/** A section with a table of loaded rows. It renders nothing without rows. */
export function PagedTable<Row>({ title, aside, columns, rows }: Props<Row>) {
  const [page, setPage] = useState(1)
  if (rows.length === 0) return null

  return (
    <Section title={title} aside={aside}>
      <table className="stack" aria-label={title}>
        <thead>
          <tr>
            {columns.map(({ name }) => (
              <th key={name}>{name}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice((page - 1) * pageSize, page * pageSize).map((row, i) => (
            <tr key={i}>
              {columns.map(({ name, cell }) => (
                <td key={name} className="wide">
                  {cell(row)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      <NumberPager page={page} size={pageSize} total={rows.length} go={setPage} />
    </Section>
  )
}
