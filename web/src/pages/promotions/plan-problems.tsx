import { Button } from '@mantine/core'
import type { Plan } from '../../api/promotion-plans'
import { shortName } from '../../campaign-name'
import { Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { saveSheet } from '../../sheet'
import { useText } from '../../text'
import { PagedTable } from './paged-table'

type Problem = Plan['errors'][number]

/** The invalid rows of a file, also as a download. */
export function PlanErrors({ errors, fileName }: { errors: Problem[]; fileName: string }) {
  const { t, locale } = useText()
  const text = t.promotionPlan
  const translate = useServerMessage()
  if (errors.length === 0) return null

  const columns = [
    { name: t.j.l.lineOfFile, cell: (error: Problem) => String(error.line ?? '') },
    { name: t.p.offer, cell: (error: Problem) => shortName(error.id) },
    { name: text.column, cell: ({ field = '' }: Problem) => text.fields[field] ?? field },
    { name: t.j.why, cell: (error: Problem) => translate(error.details) },
  ]

  const download = () => {
    const rows = errors.map((error) => columns.map(({ cell }) => cell(error)))

    saveSheet(`${fileName}.rejects.csv`, [columns.map(({ name }) => name), ...rows], locale)
  }

  return (
    <div>
      <Note
        tone="bad"
        action={
          <Button variant="default" onClick={download}>
            {text.downloadErrors}
          </Button>
        }
      >
        {text.fixErrors(errors.length)}
      </Note>
      <PagedTable title={text.errors} columns={columns} rows={errors} />
    </div>
  )
}

/** The promotions that an undo leaves as they are. */
export function Skipped({ rows }: { rows: Problem[] }) {
  const { t } = useText()
  const translate = useServerMessage()

  return (
    <PagedTable
      title={t.promotionPlan.skipped}
      rows={rows}
      columns={[
        { name: t.p.offer, cell: (row) => shortName(row.id) },
        { name: t.j.why, cell: (row) => translate(row.details) },
      ]}
    />
  )
}
