import { useQuery } from '@tanstack/react-query'
import { Link } from '@tanstack/react-router'
import { useState } from 'react'
import * as details from '../../api/product-details'
import type { components } from '../../api/schema'
import { productName, variantName } from '../../cart/lines'
import { useFormat } from '../../format'
import { List } from '../../list'
import { Failed, Section } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'

type Product = components['schemas']['Product']
type SKU = components['schemas']['SKU']

/** A product or SKU, with the price that it sells at without a sale. */
type Item = { source: Product | SKU; name: string; price: number | null; currency?: string | undefined }

const ofProduct = (product: Product): Item => ({ source: product, name: productName(product), price: product.price })

const ofSKU = (product: Product, sku: SKU): Item => ({
  source: sku,
  name: variantName(product, sku),
  price: sku.price ?? product.price,
  currency: sku.price === null ? undefined : (sku.currency ?? undefined),
})

/** The sale prices that are below the regular ones, by ID. */
function useSalePrices(items: Item[]) {
  const may = usePermission()
  const home = useFormat().currency

  const priced = items.filter(({ price, currency = home }) => price !== null && currency === home)
  const lines = priced.map(({ source }) =>
    source.object === 'sku' ? { sku_id: source.id } : { product_id: source.id },
  )
  const query = useQuery({ ...details.prices(lines), enabled: may('try') && lines.length > 0 })

  const reduced = new Map<string, number>()
  for (const [i, { source }] of priced.entries()) {
    const found = query.data?.[i]
    if (found && found.sale_price < found.price) reduced.set(source.id, found.sale_price)
  }

  return { reduced, failure: query.error && <Failed error={query.error} again={() => void query.refetch()} /> }
}

/** A product's prices and barcodes. */
export function ProductFacts({ product }: { product: Product }) {
  const text = useText().t.g
  const f = useFormat()
  const { reduced, failure } = useSalePrices([ofProduct(product)])
  const salePrice = reduced.get(product.id)

  return (
    <>
      {failure}
      {salePrice !== undefined && (
        <p>
          {text.salePrice}: <b>{f.money(salePrice)}</b>
        </p>
      )}
      {product.barcodes && (
        <p>
          {text.barcode}: <span className="mono">{product.barcodes.join(', ')}</span>
        </p>
      )}
    </>
  )
}

/** A product's SKUs, or else the products that were imported as variants of the same parent. */
export function ProductVariants({ product }: { product: Product }) {
  const text = useText().t.g
  const [page, setPage] = useState(1)
  const size = details.variantsPerPage

  const skus = product.skus?.data ?? []
  const hasSKUs = skus.length > 0
  const parent = product.variant_of ?? product.source_id ?? product.id
  const imported = useQuery({ ...details.variantsOf(parent, page), enabled: !hasSKUs })

  const total = hasSKUs ? skus.length : imported.data?.total
  const items = hasSKUs
    ? skus.slice((page - 1) * size, page * size).map((sku) => ofSKU(product, sku))
    : (imported.data?.products.map(ofProduct) ?? [])

  const { reduced, failure } = useSalePrices(items)

  // A v1.5.0 node rejects the filter, and reports no parent.
  const hasFailed = imported.isError && product.variant_of !== undefined
  if (!total && !hasFailed) return null

  return (
    <Section title={text.variantList}>
      {failure}
      <List
        query={imported}
        items={items}
        empty={null}
        paging={{ page, size, total, go: setPage }}
        head={
          <tr>
            <th>{text.variant}</th>
            <th>{text.barcode}</th>
            <th className="num">{text.price}</th>
          </tr>
        }
      >
        <tbody>
          {items.map((item) => (
            <Row key={item.source.id} item={item} salePrice={reduced.get(item.source.id)} shownId={product.id} />
          ))}
        </tbody>
      </List>
    </Section>
  )
}

function Row({ item, salePrice, shownId }: { item: Item; salePrice: number | undefined; shownId: string }) {
  const text = useText().t.g
  const f = useFormat()

  const { source, name, price, currency } = item
  const regular = price === null ? '' : f.money(price, currency)
  const hasOwnPage = source.object === 'product' && source.id !== shownId

  return (
    <tr>
      <td className="a1">
        {hasOwnPage ? (
          <Link to="/products/$id" params={{ id: source.id }} className="row">
            {name}
          </Link>
        ) : (
          name
        )}
        <span className="sub">{source.source_id}</span>
      </td>
      <td className="a5 mono">{source.barcodes?.join(', ')}</td>
      <td className="a2 num">
        {salePrice === undefined ? regular : f.money(salePrice)}
        {salePrice !== undefined && <span className="sub">{text.insteadOf(regular)}</span>}
      </td>
    </tr>
  )
}
