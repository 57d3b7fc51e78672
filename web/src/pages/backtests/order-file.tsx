import { Button, FileButton } from '@mantine/core'
import type { UseQueryResult } from '@tanstack/react-query'
import { useRef, useState } from 'react'
import type { FilePreview, OrderFile } from '../../api/backtests'
import { Failed, Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { MappingTable } from '../jobs/mapping'
import { openRows } from '../jobs/questions'
import '../jobs/jobs.css'

type Props = {
  orders: OrderFile | undefined
  preview: UseQueryResult<FilePreview>
  onChange: (orders: OrderFile | undefined) => void
}

/** Selects an order export and edits its mapping. */
export function OrderFileField({ orders, preview, onChange }: Props) {
  const { t } = useText()
  const text = t.backtest.file
  const resetInput = useRef<() => void>(null)

  const choose = (file: File | null) => {
    if (file) onChange({ file, id: performance.now(), map: [] })
    resetInput.current?.() // so that a corrected file of the same name can be chosen
  }
  const status = (name: string) => {
    if (preview.isFetching) return t.j.reading(name)
    return preview.data ? `${name}, ${t.j.rows(preview.data.rows_count)}` : name
  }

  return (
    <>
      <div className="backtest-run">
        <FileButton
          onChange={choose}
          resetRef={resetInput}
          accept=".csv,.tsv,.txt,.xlsx,text/csv"
          inputProps={{ 'aria-label': text.label }}
        >
          {(props) => (
            <Button variant="default" {...props}>
              {orders ? text.replace : text.choose}
            </Button>
          )}
        </FileButton>
        {orders && (
          <Button variant="subtle" onClick={() => onChange(undefined)}>
            {text.remove}
          </Button>
        )}
        <span className="dim" aria-live="polite">
          {orders ? status(orders.file.name) : text.help}
        </span>
      </div>
      {preview.error && <Failed error={preview.error} />}
      {orders && preview.data && (
        <FileMapping
          key={orders.id}
          report={preview.data}
          map={orders.map}
          busy={preview.isFetching}
          onMap={(map) => onChange({ ...orders, map })}
        />
      )}
    </>
  )
}

function FileMapping(props: { report: FilePreview; map: string[]; busy: boolean; onMap: (map: string[]) => void }) {
  const { t } = useText()
  const translate = useServerMessage()
  const { report } = props
  const unresolved = openRows(report).length > 0
  const [initiallyOpen] = useState(unresolved || report.refused.length > 0)

  return (
    <>
      {report.refused.map((reason) => (
        <Note key={reason} tone="warn">
          {unresolved ? t.backtest.file.unresolved : translate(reason)}
        </Note>
      ))}
      {report.mapping && (
        <details open={initiallyOpen}>
          <summary>{t.backtest.file.mapping}</summary>
          <MappingTable {...props} />
        </details>
      )}
    </>
  )
}
