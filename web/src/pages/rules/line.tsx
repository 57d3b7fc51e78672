import { ActionIcon } from '@mantine/core'
import { IconTrash } from '@tabler/icons-react'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as segments from '../../api/segments'
import { MultiSelect, Select, TagsInput } from '../../dropdowns'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'
import { UnitInput } from '../../unit-input'
import { kindOf, operatorsOf, subjectNames, type Line, type Subject } from './conditions'
import { useProductLookup, useWeekdays } from './sentence'

type LineProps = { line: Line; at: number; wrong: boolean; change: (next: Line) => void; remove: () => void }

/** One condition: subject, operator and values. */
export function LineFields({ line, at, wrong, change, remove }: LineProps) {
  const { t } = useText()
  const operators = operatorsOf(line.subject)
  const kind = kindOf(line.subject)
  return (
    <li className="line">
      <Select label={t.r.what} data={subjectNames.map((value) => ({ value, label: t.r.subjects[value] ?? value }))} value={line.subject} allowDeselect={false}
        onChange={(next) => next && change({ subject: next as Subject, operator: operatorsOf(next as Subject)[0] ?? '$is', values: [] })} />
      {operators.length > 1 && <Select label={t.r.how} data={operators.map((value) => ({ value, label: t.r.operators[value] ?? value }))} value={line.operator} allowDeselect={false} onChange={(next) => next && change({ ...line, operator: next })} />}
      {kind !== 'yes' && <Values line={line} error={wrong ? t.r.unfinished : undefined} onChange={(values) => change({ ...line, values })} />}
      <ActionIcon variant="subtle" color="gray" size="lg" aria-label={t.r.removeLine(at + 1)} onClick={remove}><IconTrash size={17} stroke={1.6} aria-hidden="true" /></ActionIcon>
    </li>
  )
}

type Field = { line: Line; error: string | undefined; onChange: (values: string[]) => void }

function Values({ line, error, onChange }: Field) {
  const { t } = useText()
  const f = useFormat()
  const weekdays = useWeekdays()
  const kind = kindOf(line.subject)
  switch (kind) {
    case 'goods':
      return <ProductPicker line={line} error={error} onChange={onChange} />
    case 'segments':
      return <Segments line={line} error={error} onChange={onChange} />
    case 'days':
      return <MultiSelect label={t.r.value} value={line.values} error={error} onChange={onChange} data={weekdays.map(([value, label]) => ({ value, label }))} />
    case 'texts':
      return <TagsInput label={t.r.value} placeholder={line.values.length ? '' : t.r.textsHelp} value={line.values} error={error} onChange={onChange} acceptValueOnBlur />
    case 'money':
    case 'count': {
      const money = kind === 'money'
      const typed = line.values[0] ?? ''
      return <UnitInput label={t.r.value} value={typed} error={error && money ? f.notMoney(typed, error, t.otherMoney) : error} inputMode="decimal" unit={money ? f.currency : undefined} onChange={(e) => onChange([e.currentTarget.value])} />
    }
    case 'yes':
      return null
    default:
      return unhandled(kind, null)
  }
}

function ProductPicker({ line, error, onChange }: Field) {
  const { t } = useText()
  const [typed, setTyped] = useState('')
  const names = useProductLookup(typed)
  for (const id of line.values) if (!names.has(id)) names.set(id, id)
  return <MultiSelect label={t.r.value} searchable searchValue={typed} onSearchChange={setTyped} value={line.values} error={error} onChange={onChange} data={[...names].map(([value, label]) => ({ value, label }))} maxDropdownHeight={240} nothingFoundMessage={t.nothingFound} />
}

/** Segments are referenced by name, because they are edited by recreating them. */
function Segments({ line, error, onChange }: Field) {
  const { t } = useText()
  const list = useQuery(segments.all)
  const names = [...new Set([...(list.data?.data.map((s) => s.name) ?? []), ...line.values])]
  return <MultiSelect label={t.r.value} searchable value={line.values} error={error} onChange={onChange} data={names} nothingFoundMessage={t.nothingFound} />
}
