import type { Approval } from '../../api/approvals'
import { useText } from '../../text'
import { useFieldValue } from './field-value'

type Change = Approval['changes'][number]
type Part = Record<string, unknown>

/** Reports whether a change lists an offer's campaign, tiers, rules or sets. */
export const listsParts = (change: Change) =>
  ['starting_campaign', 'tiers', 'enabled_tiers', 'campaign_rules', 'sets'].includes(change.field)

/** Fields that are not listed here follow them, so that the approver sees everything. */
const leading = ['name', 'collection', 'segment', 'discount', 'rule', 'conditions', 'start_date', 'expiration_date']

const fieldsOf = (part: Part) => [
  ...leading.filter((field) => field in part),
  ...Object.keys(part).filter((field) => !leading.includes(field)),
]

/** Reports whether a field has its usual value in a campaign that starts. */
const isImplied = (field: string, value: unknown) =>
  (field === 'active' && value === true) || (field === 'type' && value !== 'AUTO_UPDATE')

/** Renders a row of a description list for each campaign, tier, rule or set that the changes list. */
export function OfferParts({ changes, currency }: { changes: Change[]; currency: string | undefined }) {
  const { t } = useText()
  const labels: Record<string, string> = { ...t.rq.fields, discount: t.rq.gives, conditions: t.rq.holds }

  const rows = changes
    .filter(listsParts)
    .flatMap(({ field, after }) => (after as Part[]).map((part) => ({ kind: field, part })))
  const campaign = rows.find(({ kind }) => kind === 'starting_campaign')?.part
  const format = useFieldValue({ currency, hasLimits: Boolean(campaign?.limits), everywhere: !campaign?.branches })

  return rows.map(({ kind, part }, i) => (
    <div key={i}>
      <dt>{t.rq.fields[kind]}</dt>
      <dd>
        {fieldsOf(part)
          .filter((field) => !isImplied(field, part[field]))
          .map((field) => (
            <div key={field}>
              {labels[field] ?? field}: <b>{format(field, part[field])}</b>
            </div>
          ))}
      </dd>
    </div>
  ))
}
