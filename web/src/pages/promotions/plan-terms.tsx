import { useState } from 'react'
import { isPriceId } from '../../campaign-name'
import { useText } from '../../text'
import { BeforeAfter } from '../approvals/before-after'
import { OfferParts } from '../approvals/offer-parts'
import type { Change, Price } from './plan-rows'

type Field = Change['fields'][number]

const flags = ['active', 'in_store', 'sale', 'exclude_sale_items']
const scopeFields = ['active', 'start_date', 'expiration_date', 'in_store', 'sale', 'stores']
const priceFields = ['type', 'value', 'products']

/** Reports whether a row's price says all about its discount: it has one product, and no other promotion adds to it. */
function isPlainPrice({ id, fields }: Change, { product }: Price): boolean {
  const products = fields.find(({ field }) => field === 'products')?.after ?? ''

  return isPriceId(id) && product !== undefined && products === product.id && !product.stacked_with
}

/** Omits the fields of a new promotion that the other columns show. */
function fieldsOf(change: Change, price: Price | undefined): Field[] {
  if (change.action !== 'new') return change.fields

  const shown = ['name']
  if (price) shown.push(...scopeFields)
  if (price && isPlainPrice(change, price)) shown.push(...priceFields)

  return change.fields.filter(({ field }) => !shown.includes(field))
}

/** What a plan changes in a promotion. The offer of a new one is collapsed, since its row shows most of it. */
export function Terms({ change, price, currency }: { change: Change; price: Price | undefined; currency: string }) {
  const { t } = useText()
  const text = t.promotionPlan

  const isNew = change.action === 'new'
  const [isOpen, setOpen] = useState(!isNew)

  const format = (field: string, value: string): string => {
    if (value === '') return t.rq.nothing
    if (field === 'type') return text.types[value] ?? value
    if (field === 'expiration_date' && value === 'now') return t.wizard.immediately
    if (flags.includes(field)) return { true: t.rq.yes, false: t.rq.no }[value] ?? value

    return value
  }

  const fields = fieldsOf(change, price)

  return (
    <>
      {fields.length > 0 && (
        <ul className="plan-fields" aria-label={text.terms}>
          {fields.map(({ field, before, after }) => (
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
      )}
      {change.offer && (
        <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
          <summary>{text.allTerms}</summary>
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
