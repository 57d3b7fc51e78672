import { Button, NativeSelect, Radio, TextInput } from '@mantine/core'
import { useState, type FormEvent } from 'react'
import { inStoreKey, inStoreRow, type Plan } from '../../api/promotion-plans'
import { Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { MappingTable } from '../jobs/mapping'
import { openRows } from '../jobs/questions'
import { FileNotes } from './plan-file-notes'
import './plan-import.css'

/** `map` has the user's entries. While `busy`, the plan does not reflect them yet. */
type Props = { plan: Plan; map: string[]; busy: boolean; onMap: (map: string[]) => void }

/** The columns that the form can fill. The server accepts any. */
const constants = [
  'name',
  'products',
  'collections',
  'stores',
  'start_date',
  'expiration_date',
  'sale_price',
  'percent_off',
  'amount_off',
  'quantity',
  'budget',
]

const withEntry = (map: string[], key: string, value: string) => [
  ...map.filter((entry) => !entry.startsWith(`${key}=`)),
  `${key}=${value}`,
]

/** Asks where a price list applies, unless its columns state that. */
export function PlacesQuestion({ plan, map, busy, onMap }: Props) {
  const { t } = useText()
  const row = inStoreRow(plan)
  if (!row) return null

  const pending = busy ? map.find((entry) => entry.startsWith(`${inStoreKey}=`))?.split('=')[1] : undefined

  return (
    <Radio.Group
      label={t.j.mapping.places.question}
      value={pending ?? row.means ?? null}
      onChange={(value) => onMap(withEntry(map, inStoreKey, value))}
    >
      <Radio mt={8} value="no" label={t.j.mapping.places.online} />
      <Radio mt={8} value="yes" label={t.j.mapping.places.everywhere} />
    </Radio.Group>
  )
}

/** The mapping of a plan's file, with the reasons why it cannot be read. */
export function FileMapping({ plan, ...props }: Props) {
  const { t } = useText()
  const translate = useServerMessage()

  const report = plan.file
  const openCount = report ? openRows(report).length : 0
  const [startsOpen] = useState(openCount > 0 || Boolean(report?.refused.length))
  if (!report) return null

  const labels = { ...t.promotionPlan.fields, ...t.promotionPlan.types }

  // A valid plan has the question about places beside its name, and the notes in its preview.
  const isValid = Boolean(plan.selection)

  return (
    <div>
      {openCount > 0 && <Note tone="warn">{t.promotionPlan.unmapped(openCount)}</Note>}
      {report.refused.map((reason) => (
        <Note key={reason} tone={openCount > 0 ? 'warn' : 'bad'}>
          {translate(reason)}
        </Note>
      ))}
      {!(isValid && plan.file_notes) && <FileNotes notes={report.notes} />}
      {report.mapping && (
        <details open={startsOpen}>
          <summary>{t.j.mapping.title}</summary>
          <MappingTable {...props} report={report} labels={labels} hidden={isValid ? [inStoreKey] : []} />
          <ConstantForm labels={labels} onAdd={(key, value) => props.onMap(withEntry(props.map, key, value))} />
        </details>
      )}
    </div>
  )
}

/** Gives a column one value in every row that has none. */
function ConstantForm(props: { labels: Record<string, string>; onAdd: (key: string, value: string) => void }) {
  const text = useText().t.j.mapping
  const [field, setField] = useState('expiration_date')
  const [value, setValue] = useState('')

  const submit = (event: FormEvent) => {
    event.preventDefault()
    props.onAdd(`@${field}`, value.trim())
    setValue('')
  }

  return (
    <form className="plan-constant" onSubmit={submit}>
      <NativeSelect
        label={text.constant.column}
        value={field}
        data={constants.map((name) => ({ value: name, label: props.labels[name] ?? text.meanings[name] ?? name }))}
        onChange={(e) => setField(e.currentTarget.value)}
      />
      <TextInput label={text.constant.value} value={value} onChange={(e) => setValue(e.currentTarget.value)} />
      <Button type="submit" variant="default" disabled={value.trim() === ''}>
        {text.constant.add}
      </Button>
    </form>
  )
}
