import { ActionIcon } from '@mantine/core'
import { IconTrash } from '@tabler/icons-react'
import * as campaigns from '../../api/campaigns'
import { useChoices } from '../../api/choices'
import { useLookup } from '../../api/lookup'
import * as segments from '../../api/segments'
import * as targets from '../../api/targets'
import { MultiSelect, Select, TagsInput } from '../../dropdowns'
import { useFormat } from '../../format'
import { Picker } from '../../picker'
import { useText } from '../../text'
import { unhandled } from '../../unhandled'
import { UnitInput } from '../../unit-input'
import { campaignOption, useCampaignName } from '../offers/campaign-picker'
import { targetOption, useTargetName } from '../products/targets'
import { kindOf, operatorsOf, subjectNames, type Line, type Subject } from './conditions'
import { useWeekdays } from './sentence'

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
    case 'campaigns':
      return <Campaigns line={line} error={error} onChange={onChange} />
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
  const choices = useChoices(targets.choices)
  const nameOf = useTargetName()

  return <Picker multiple label={t.r.value} choices={choices} options={choices.items.map(targetOption)} labelOf={nameOf} value={line.values} error={error} onChange={onChange} />
}

function Campaigns({ line, error, onChange }: Field) {
  const { t } = useText()
  const choices = useChoices(campaigns.choices('DISCOUNT_COUPONS'))
  const nameOf = useCampaignName()

  return <Picker multiple label={t.r.value} description={t.r.shippingOnly} choices={choices} options={choices.items.map(campaignOption)} labelOf={nameOf} value={line.values} error={error} onChange={onChange} />
}

/** Segments are referenced by name, because they are edited by recreating them. */
function Segments({ line, error, onChange }: Field) {
  const { t } = useText()
  const choices = useChoices(segments.choices)
  const nameOf = useLookup(segments.name)
  const options = choices.items.map(({ name }) => ({ value: name, label: name }))

  return <Picker multiple label={t.r.value} choices={choices} options={options} labelOf={(ref) => nameOf(ref).data ?? ref} value={line.values} error={error} onChange={onChange} />
}
