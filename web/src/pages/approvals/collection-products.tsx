import { TextInput } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { useState } from 'react'
import * as approvals from '../../api/approvals'
import type { Approval } from '../../api/approvals'
import { useFormat } from '../../format'
import { Failed } from '../../parts'
import { useText } from '../../text'
import { PagedTable } from '../promotions/paged-table'
import { changeOf } from './describe'

type Product = NonNullable<Approval['products']>['added'][number]

/** Lists with more products than this get a search field. */
const unsearchedMax = 20

/** The changes that name the first products and count the rest. */
export const productSummaries = ['added_products', 'more_added_products', 'removed_products', 'more_removed_products']

/** Loads all products that a request adds to or removes from a collection. */
export function useRequestedProducts(request: Approval) {
  const listsProducts = Boolean(changeOf(request, 'collection') && changeOf(request, 'members'))

  return useQuery({ ...approvals.products(request.id), enabled: listsProducts })
}

export function CollectionProducts({ request }: { request: Approval }) {
  const { t } = useText()
  const { data: products, error, refetch } = useRequestedProducts(request)
  const [typed, setTyped] = useState('')

  if (error) return <Failed error={error} again={() => void refetch()} />
  if (!products) return null

  const search = typed.trim().toLowerCase()
  const matches = ({ name, source_id: sourceId = '' }: Product) => `${name}\n${sourceId}`.toLowerCase().includes(search)
  const [added, removed] = [products.added.filter(matches), products.removed.filter(matches)]

  return (
    <div className="requested-products">
      {products.added.length + products.removed.length > unsearchedMax && (
        <TextInput
          type="search"
          aria-label={t.g.searchProducts}
          placeholder={t.g.searchProducts}
          value={typed}
          onChange={(e) => setTyped(e.currentTarget.value)}
        />
      )}
      {search && added.length + removed.length === 0 && <p className="dim">{t.nothingFound}</p>}
      <Products title={t.rq.fields.added_products ?? ''} rows={added} search={search} />
      <Products title={t.rq.fields.removed_products ?? ''} rows={removed} search={search} />
    </div>
  )
}

function Products({ title, rows, search }: { title: string; rows: Product[]; search: string }) {
  const { t } = useText()
  const f = useFormat()

  return (
    <PagedTable
      title={title}
      aside={f.count(rows.length)}
      rows={rows}
      order={search}
      columns={[
        { name: t.name, cell: (row) => row.name },
        { name: t.rq.productId, cell: (row) => row.source_id ?? row.id },
      ]}
    />
  )
}
