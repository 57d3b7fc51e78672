import { useLookup } from '../../api/lookup'
import * as rules from '../../api/rules'
import type { components } from '../../api/schema'
import { useBenefitLabel } from '../../benefit'
import { shortName } from '../../campaign-name'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { endOf, wallAt, type Wall } from '../../zone'
import { useLimitLabels } from '../offers/limit-labels'
import { usePlainRule } from '../offers/plain-rules'
import { cityOf, useDateTimeLabel } from '../offers/summary'
import { useDiscountLabel } from '../offers/terms'
import { linesOf } from '../rules/conditions'
import { useLineSentence } from '../rules/sentence'
import { filterText, type Filter } from './filter-text'

type Limit = components['schemas']['CampaignLimit']

interface Context {
  currency: string | undefined
  /** Whether to load the names of the stores that limits refer to. */
  hasLimits: boolean
  /** Whether the campaign applies in all stores. */
  everywhere: boolean
}

const amounts =
  /^(budget|balance|largest_card|gift_amount|goodwill_a_day|card_sales_a_day|releases\.(budget|card)_above)/

/** Describes a rule. One that a sentence cannot express in full is shown raw. */
function useConditionsText() {
  const f = useFormat()
  const sentence = useLineSentence()

  return (conditions: object) => {
    const lines = linesOf(conditions, f.typed)
    return lines ? sentence(lines) : JSON.stringify(conditions)
  }
}

function useStringValue() {
  const { t } = useText()
  const f = useFormat()
  const dateTime = useDateTimeLabel()
  const when = (wall: Wall) => `${dateTime(wall)} (${cityOf(f.zone)})`

  return (field: string, value: string): string => {
    if (field === 'expiration_date' || field === 'join_by') return when(endOf(value, f.zone))
    if (field === 'start_date') return when(wallAt(Date.parse(value), f.zone))
    if (field === 'name') return shortName(value)

    return field === 'job' ? (t.j.types[value] ?? value) : value
  }
}

/** Formats a field's value. Unknown values are shown raw, so the approver sees everything. */
export function useFieldValue({ currency, hasLimits, everywhere }: Context) {
  const { t, locale } = useText()
  const f = useFormat()
  const gives = useBenefitLabel()
  const discountLabel = useDiscountLabel()
  const stringValue = useStringValue()
  const rule = useConditionsText()
  const plain = usePlainRule()
  const ruleNamed = useLookup(rules.byName)
  const limits = useLimitLabels(hasLimits, currency)

  const localized = (name: string) => {
    const found = ruleNamed(name).data

    return found ? plain(found).shown : name
  }

  const uses = (counts: Record<string, number | null>) =>
    Object.entries(counts)
      .map(([name, n]) => `${t.rq.fields[name] ?? name}: ${n === null ? t.rq.unlimited : f.count(n)}`)
      .join('; ')

  const missing: Record<string, string> = {
    quantity: t.rq.unlimited,
    per_customer: t.rq.unlimited,
    budget: t.rq.unlimited,
    branches: t.rq.everywhere,
    start_date: t.wizard.immediately,
    in_store: t.rq.no,
    automatic: t.rq.no,
    sale: t.rq.no,
  }

  return (field: string, value: unknown): string => {
    if (value === undefined) return missing[field] ?? t.rq.nothing
    if (field === 'type') return value === 'AUTO_UPDATE' ? t.rq.yes : t.rq.no
    if (typeof value === 'boolean') return value ? t.rq.yes : t.rq.no
    if (typeof value === 'number') return amounts.test(field) ? f.money(value, currency) : f.count(value)
    if (typeof value === 'string') return stringValue(field, value)

    if (field === 'discount') return discountLabel(value as components['schemas']['Discount'])
    if (field === 'gift') return gives({ gift: value as never })
    if (field === 'limits') return limits(value as Limit[], everywhere)
    if (field === 'rules') return (value as string[]).map(localized).join(', ')
    if (field === 'filter') return filterText(value as Filter, locale)
    if (field === 'conditions') return rule(value as object)
    if (field === 'redemption') return uses(value as Record<string, number | null>)

    return Array.isArray(value) ? value.join(', ') : JSON.stringify(value)
  }
}
