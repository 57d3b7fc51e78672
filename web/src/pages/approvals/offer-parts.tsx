import type { Approval } from '../../api/approvals'
import { useText } from '../../text'

type Change = Approval['changes'][number]
type Part = Record<string, unknown>
type Format = (field: string, value: unknown) => string

/** Reports whether a change lists an offer's tiers, rules or sets. */
export const listsParts = (change: Change) =>
  ['tiers', 'enabled_tiers', 'campaign_rules', 'sets'].includes(change.field)

/** Fields that are not listed here follow them, so that the approver sees everything. */
const leading = ['name', 'collection', 'segment', 'discount', 'rule', 'conditions', 'start_date', 'expiration_date']

const fieldsOf = (part: Part) => [
  ...leading.filter((field) => field in part),
  ...Object.keys(part).filter((field) => !leading.includes(field)),
]

/** Renders a row of a description list for each tier, rule or set. */
export function OfferParts({ change, format }: { change: Change; format: Format }) {
  const { t } = useText()
  const labels: Record<string, string> = { ...t.rq.fields, discount: t.rq.gives, conditions: t.rq.holds }

  return (change.after as Part[]).map((part, i) => (
    <div key={i}>
      <dt>{t.rq.fields[change.field]}</dt>
      <dd>
        {fieldsOf(part).map((field) => (
          <div key={field}>
            {labels[field] ?? field}: <b>{format(field, part[field])}</b>
          </div>
        ))}
      </dd>
    </div>
  ))
}
