import { useQuery } from '@tanstack/react-query'
import * as plans from '../../api/promotion-plans'
import type { Plan } from '../../api/promotion-plans'
import { shortName, withNames } from '../../campaign-name'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { useDates } from '../offers/terms'
import { PagedTable } from './paged-table'
import { FileNotes } from './plan-file-notes'
import { PriceChanges } from './plan-price-changes'
import { Skipped } from './plan-problems'
import { usePromotionLabel, variantNames } from './plan-promotion'
import { PlanTable } from './plan-table'
import './promotions.css'

type Overlap = Plan['overlaps'][number]

const counts = ['new', 'changed', 'ended', 'unchanged'] as const

/** The plan of an approval request. */
export function StoredPlan({ id }: { id: string }) {
  const { t } = useText()
  const { data: plan, error, refetch } = useQuery(plans.stored(id))

  if (error) return <Failed error={error} again={() => void refetch()} />
  if (plan === null) return <Note>{t.promotionPlan.discarded}</Note>

  return <div aria-busy={!plan}>{plan && <PlanPreview key={id} plan={plan} />}</div>
}

/** The effect of a plan, shown alike to its author, its approver and on its page. */
export function PlanPreview({ plan }: { plan: Plan }) {
  const { t } = useText()
  const text = t.promotionPlan
  const f = useFormat()
  const translate = useServerMessage()

  const names = namesOf(plan)

  return (
    <div className="plan">
      <dl className="figs">
        {counts.map((name) => (
          <div key={name}>
            <dt>{text.counts[name]}</dt>
            <dd>{f.count(plan.counts[name])}</dd>
          </div>
        ))}
      </dl>
      {plans.changeCount(plan) === 0 && <Note>{text.noChanges}</Note>}
      {plan.notes.map((note) => (
        <Note key={note} tone="warn">
          {withNames(translate(note), names)}
        </Note>
      ))}
      <FileNotes notes={plan.file_notes} />
      <Skipped rows={plan.skipped} />
      <PriceChanges plan={plan} />
      <PlanTable plan={plan} />
      <Overlaps plan={plan} />
    </div>
  )
}

/** Returns the names of all promotions that a plan mentions, by ID. */
function namesOf(plan: Plan): Map<string, string> {
  const all = [...plan.changes, ...plan.never_wins, ...plan.overlaps.flatMap((overlap) => overlap.promotions)]

  return new Map([...all.map(({ id, name }) => [id, shortName(name)] as const), ...variantNames(plan)])
}

function Outcome({ contender }: { contender: Overlap['promotions'][number] }) {
  const text = useText().t.promotionPlan
  const { wins_at: quantity, channel, conditional, exhausted } = contender

  if (exhausted) return text.exhausted
  if (quantity === 0) return text.loses

  return (
    <>
      <b>{text.wins(quantity)}</b>
      {channel && `, ${text.channels[channel]}`}
      {conditional && <span className="dim"> {text.conditional}</span>}
    </>
  )
}

function Overlaps({ plan }: { plan: Plan }) {
  const { t } = useText()
  const text = t.promotionPlan
  const f = useFormat()
  const dates = useDates()
  const labelOf = usePromotionLabel(plan)

  const { overlaps } = plan
  const total = plan.counts.overlaps

  const products = ({ products: listed, products_count: count }: Overlap) =>
    [...listed, ...(count > listed.length ? [t.cart.others(count - listed.length)] : [])].join(', ')

  const contenders = (overlap: Overlap) =>
    overlap.promotions.map((contender) => (
      <div key={contender.id}>
        {labelOf(contender)}: <Outcome contender={contender} />
      </div>
    ))

  return (
    <PagedTable
      title={text.overlaps}
      aside={total > overlaps.length ? text.firstOf(f.count(overlaps.length), f.count(total)) : text.overlapsHelp}
      rows={overlaps}
      columns={[
        { name: t.g.products, cell: products },
        { name: text.period, cell: (row) => dates(row.start_date, row.expiration_date) || t.noEnd },
        { name: t.promotions, cell: contenders },
      ]}
    />
  )
}
