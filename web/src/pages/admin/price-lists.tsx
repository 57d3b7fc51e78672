import { useQuery } from '@tanstack/react-query'
import type { Project } from '../../api/client'
import * as plans from '../../api/promotion-plans'
import type { components } from '../../api/schema'
import { useFormat } from '../../format'
import { Failed, Note } from '../../parts'
import { useText } from '../../text'
import { Choice } from '../offers/fields'
import { PagedTable, type Column } from '../promotions/paged-table'

export type PriceLists = NonNullable<Project['price_lists']>

type SwitchedPrice = components['schemas']['SwitchedPrice']

/** Selects which of several price lists sets a price. */
export function PriceListsField({ value, onChange }: { value: PriceLists; onChange: (v: PriceLists) => void }) {
  const text = useText().t.u.priceLists

  return (
    <Choice
      label={text.title}
      value={value}
      onChange={onChange}
      options={[
        { value: 'newest', label: text.newest, help: text.newestHelp },
        { value: 'lowest', label: text.lowest, help: text.lowestHelp },
      ]}
    />
  )
}

/** Lists the prices that change if the project switches away from its current value. */
export function SwitchedPrices({ current }: { current: PriceLists }) {
  const text = useText().t.u.priceLists
  const format = useFormat()
  const { data, error, refetch } = useQuery(plans.switchPreview(current))

  if (error) return <Failed error={error} again={() => void refetch()} />
  if (!data) return <p aria-busy="true">{text.checking}</p>

  const placeOf = ({ in_store: inStore, store }: SwitchedPrice) => (inStore ? (store ?? text.stores) : text.online)

  const periodOf = ({ start_date: start, expiration_date: end }: SwitchedPrice) =>
    [start && text.from(format.day(start)), end && text.until(format.end(end))].filter(Boolean).join(' ')

  const columns: Column<SwitchedPrice>[] = [
    { name: text.product, cell: ({ name, quantity }) => (quantity > 1 ? `${quantity} × ${name}` : name) },
    { name: text.where, cell: (price) => [placeOf(price), periodOf(price)].filter(Boolean).join(', ') },
    { name: text.before, cell: (price) => format.money(price.amount_before), isNumeric: true },
    { name: text.after, cell: (price) => format.money(price.amount_after), isNumeric: true },
  ]

  const shown = new Set(data.prices.map((price) => price.id)).size

  return (
    <>
      <Note tone="warn">
        {data.products_count > 0 ? text.changes(data.products_count) : text.noChanges}
        {shown < data.products_count && ` ${text.firstOnly}`}
        {data.partial && ` ${text.partial}`}
      </Note>
      {data.prices.length > 0 && <PagedTable title={text.tableTitle} rows={data.prices} columns={columns} />}
    </>
  )
}
