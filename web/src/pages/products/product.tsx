import { Button } from '@mantine/core'
import { useQuery } from '@tanstack/react-query'
import { Link, useParams } from '@tanstack/react-router'
import { useRef, useState } from 'react'
import * as products from '../../api/products'
import * as promotions from '../../api/promotions'
import type { components } from '../../api/schema'
import { shortName } from '../../campaign-name'
import { productName } from '../../cart/lines'
import { useFormat } from '../../format'
import { List } from '../../list'
import { useListSearch } from '../../list-page'
import { Failed, PageHead, Section, StatusBadge } from '../../parts'
import { usePermission } from '../../session'
import { useText } from '../../text'
import { useDates, useDiscountLabel } from '../offers/terms'
import { ProductFacts, ProductVariants } from './prices'
import { EditProduct } from './products'
import { useTargetName } from './targets'

const pageSize = 50

/** A product, with its running and scheduled promotions. */
export function ProductPage() {
  const { t } = useText()
  const f = useFormat()
  const may = usePermission()
  const { id } = useParams({ from: '/in/products/$id' })
  const { data: product, error, refetch } = useQuery(products.one(id))
  const [isEditing, setEditing] = useState(false)
  const button = useRef<HTMLButtonElement>(null)

  if (error) return <Failed error={error} again={() => void refetch()} />
  if (!product) return null

  const close = () => {
    setEditing(false)
    button.current?.focus()
  }

  const variants = product.skus?.total
  const facts = [
    product.source_id,
    product.price != null && f.money(product.price),
    product.min_price && t.g.neverBelow(f.money(product.min_price)),
    variants && t.g.variants(variants),
  ]

  return (
    <>
      <PageHead
        crumb={
          <Link to="/products" search={{ tab: '', q: '', cursor: '' }}>
            {t.g.products}
          </Link>
        }
        title={productName(product)}
        lead={facts.filter(Boolean).join(' · ')}
      >
        {may('offers', 'change') && (
          <Button ref={button} variant="default" onClick={() => setEditing(true)}>
            {t.g.changeProduct}
          </Button>
        )}
      </PageHead>
      <ProductFacts product={product} />
      <ProductPromotions productId={product.id} />
      <ProductVariants key={product.id} product={product} />
      {isEditing && <EditProduct product={product} close={close} />}
    </>
  )
}

function ProductPromotions({ productId }: { productId: string }) {
  const { t } = useText()
  const text = t.p.ofProduct
  const { page, setPage } = useListSearch()
  const list = useQuery(promotions.ofProduct(productId, { page, limit: pageSize }))

  return (
    <Section title={text.title}>
      <List
        query={list}
        items={list.data?.data}
        empty={<p className="dim pad">{text.none}</p>}
        paging={{ page, size: pageSize, total: list.data?.total, go: setPage }}
        head={
          <tr>
            <th>{t.p.offer}</th>
            <th>{t.state}</th>
            <th>{text.role}</th>
          </tr>
        }
      >
        <tbody>
          {list.data?.data.map((row) => (
            <Row key={row.tier.id} promotion={row} />
          ))}
        </tbody>
      </List>
    </Section>
  )
}

function Row({ promotion }: { promotion: components['schemas']['ProductPromotion'] }) {
  const text = useText().t.p.ofProduct
  const discount = useDiscountLabel()
  const dates = useDates()
  const nameOf = useTargetName()

  const { tier, collections, sku_ids: skus } = promotion

  return (
    <tr>
      <td className="a1">
        <Link to="/campaigns/$id" params={{ id: promotion.campaign_id }} className="row">
          {shortName(promotion.campaign_name)}
        </Link>
        <span className="sub">{discount(tier.action.discount)}</span>
        {!promotion.automatic && <span className="sub">{text.onRequest}</span>}
      </td>
      <td className="a2">
        <StatusBadge state={promotion.state} />
        <span className="sub">{dates(promotion.start_date, promotion.expiration_date)}</span>
      </td>
      <td className="a5">
        {text.roles[promotion.role]}
        {collections.length > 0 && (
          <span className="sub">{text.through(collections.map(({ name }) => name).join(', '))}</span>
        )}
        {skus && <span className="sub">{text.only(skus.map(nameOf).join(', '))}</span>}
      </td>
    </tr>
  )
}
