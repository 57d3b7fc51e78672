import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as plans from '../../api/promotion-plans'
import type { Plan } from '../../api/promotion-plans'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useServerMessage } from '../../server-message'
import { useText } from '../../text'
import { BeforeAfter } from '../approvals/before-after'
import { OfferParts } from '../approvals/offer-parts'
import { useDates } from '../offers/terms'
import { PagedTable } from './paged-table'
import { FileNotes } from './plan-file-notes'
import { PlanPrices } from './plan-prices'
import { Skipped } from './plan-problems'
import { labelOf, Name } from './plan-promotion'
import './promotions.css'

type Overlap = Plan['overlaps'][number]

const counts = ['new', 'changed', 'ended', 'unchanged'] as const
const flags = ['active', 'in_store', 'sale', 'exclude_sale_items']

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

  const promotion = { name: t.p.offer, cell: (row: Plan['never_wins'][number]) => <Name promotion={row} /> }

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
          {translate(note)}
        </Note>
      ))}
      <FileNotes notes={plan.file_notes} />
      <Skipped rows={plan.skipped} />
      <PlanPrices plan={plan} />
      <PagedTable title={text.neverWins} aside={text.neverWinsHelp} rows={plan.never_wins} columns={[promotion]} />
      <PagedTable
        title={text.changes}
        aside={plan.origin !== 'bulk' && text.amountsIn(plan.currency)}
        rows={plan.changes}
        columns={[
          promotion,
          { name: text.change, cell: (row) => text.counts[row.action] },
          { name: text.terms, cell: (row) => <Terms key={row.id} change={row} currency={plan.currency} /> },
        ]}
      />
      <Overlaps overlaps={plan.overlaps} total={plan.counts.overlaps} />
    </div>
  )
}

/** The offer of a new promotion is collapsed, since its columns already show most of it. */
function Terms({ change, currency }: { change: Plan['changes'][number]; currency: string }) {
  const { t } = useText()
  const [isOpen, setOpen] = useState(change.action !== 'new')

  return (
    <>
      <Fields change={change} />
      {change.offer && (
        <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary>{t.promotionPlan.allTerms}</summary>
          {isOpen && (
            <dl className="sums">
              <OfferParts changes={change.offer} currency={currency} />
            </dl>
          )}
        </details>
      )}
    </>
  )
}

function Fields({ change }: { change: Plan['changes'][number] }) {
  const { t } = useText()
  const text = t.promotionPlan

  const format = (field: string, value: string): string => {
    if (value === '') return t.rq.nothing
    if (field === 'type') return text.types[value] ?? value
    if (field === 'expiration_date' && value === 'now') return t.wizard.immediately
    if (flags.includes(field)) return { true: t.rq.yes, false: t.rq.no }[value] ?? value

    return value
  }

  const isNew = change.action === 'new'

  return (
    <ul className="plan-fields">
      {change.fields
        .filter(({ field }) => !isNew || field !== 'name')
        .map(({ field, before, after }) => (
          <li key={field}>
            <span className="dim">{text.fields[field] ?? field}:</span>{' '}
            {isNew || before === after ? (
              format(field, after)
            ) : (
              <BeforeAfter from={format(field, before)} to={format(field, after)} />
            )}
          </li>
        ))}
    </ul>
  )
}

function Overlaps({ overlaps, total }: { overlaps: Overlap[]; total: number }) {
  const { t } = useText()
  const text = t.promotionPlan
  const f = useFormat()
  const dates = useDates()

  const products = ({ products: listed, products_count: count }: Overlap) =>
    [...listed, ...(count > listed.length ? [t.cart.others(count - listed.length)] : [])].join(', ')

  const contenders = (overlap: Overlap) =>
    overlap.promotions.map(({ wins_at: quantity, conditional, ...promotion }) => (
      <div key={promotion.id}>
        {labelOf(promotion)}: {quantity > 0 ? <b>{text.wins(quantity)}</b> : text.loses}
        {quantity > 0 && conditional && <span className="dim"> {text.conditional}</span>}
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
