import { useState, type ReactNode } from 'react'
import { NumberPager } from '../../list'
import { Section } from '../../parts'

const pageSize = 20

export type Column<Row> = { name: string; cell: (row: Row) => ReactNode; isNumeric?: boolean; className?: string }
type Props<Row> = {
  title: string
  aside?: ReactNode
  columns: Column<Row>[]
  rows: Row[]
  order?: string
  children?: ReactNode
}

/** A section with a table of loaded rows. It renders nothing without rows. A new order starts on page 1. */
export function PagedTable<Row>({ title, aside, columns, rows, order, children }: Props<Row>) {
  const [turned, setTurned] = useState({ page: 1, order })
  const page = turned.order === order ? turned.page : 1
  const setPage = (next: number) => setTurned({ page: next, order })

  if (rows.length === 0) return null

  return (
    <Section title={title} aside={aside}>
      {children}
      <table className="stack" aria-label={title}>
        <thead>
          <tr>
            {columns.map(({ name, isNumeric, className }) => (
              <th key={name} className={isNumeric ? 'num' : className}>
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.slice((page - 1) * pageSize, page * pageSize).map((row, i) => (
            <tr key={i}>
              {columns.map(({ name, cell, isNumeric, className = 'wide' }) => (
                <td key={name} className={isNumeric ? 'num' : className} data-l={isNumeric ? name : undefined}>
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
