// Sale prices for storefronts. Variants are described like cart lines, so that the same sales apply.

import type { BigNumberInput, MedusaContainer } from '@medusajs/framework/types'
import {
  ContainerRegistrationKeys,
  MathBN,
  MedusaError,
  PriceListType,
  ProductStatus,
  QueryContext,
} from '@medusajs/framework/utils'
import { type Listing, toMajor } from '../connector'
import { listPrices } from '../connector/prices'
import { minor } from './basket'
import { readCatalog } from './catalog'
import { disabledReason, find, scripOf } from './plugin'

export interface PriceQuery {
  variantIds: string[]
  regionId: string
  countryCode?: string
  customerId?: string
  salesChannelIds: string[]
}

interface Customer {
  id: string
  email: string
  groups: { id: string }[]
}

interface Variant {
  id: string
  sku: string | null
  product: { id: string; title: string; discountable: boolean; sales_channels?: ({ id: string } | null)[] }
  calculated_price: {
    calculated_amount: BigNumberInput
    original_amount: BigNumberInput | null
    calculated_price?: { price_list_type: string | null }
  }
}

export async function salePrices(container: MedusaContainer, query: PriceQuery) {
  const { client, settings } = scripOf(container)
  const { regionId, customerId, salesChannelIds } = query

  const [region] = await find<{ currency_code: string }>(container, 'region', ['currency_code'], { id: regionId })
  if (!region) throw new MedusaError(MedusaError.Types.INVALID_DATA, `region_id: there is no region ${regionId}.`)

  const currency = region.currency_code
  const [customer] = customerId
    ? await find<Customer>(container, 'customer', ['id', 'email', 'groups.id'], { id: customerId })
    : []
  const variants = await visibleVariants(container, query, currency, customer)

  const productIds = variants.map(({ product }) => product.id)
  const metadataOf = settings.catalogMetadata ? await readCatalog(container, productIds) : undefined

  const listing: Listing = {
    currency,
    customer: customer && { id: customer.id, email: customer.email },
    metadata: {
      country: query.countryCode?.toUpperCase(),
      region_id: regionId,
      sales_channel_id: salesChannelIds.length === 1 ? salesChannelIds[0] : undefined,
    },
    items: variants.map((variant) => ({
      productId: variant.product.id,
      skuId: variant.sku || variant.id,
      name: variant.product.title,
      price: minor(variant.calculated_price.calculated_amount, currency),
      metadata: metadataOf?.(variant.product.id, isReduced(variant)),
    })),
  }

  // A page must not show a price that the cart would not get.
  const appliesSales = settings.automaticPromotions && !(await disabledReason(container))
  const { source, items } = appliesSales ? await client.prices(listing) : listPrices(listing)

  const prices = items.map(({ price, salePrice }, at) => ({
    variant_id: variants[at]?.id,
    price: toMajor(price, currency),
    sale_price: toMajor(variants[at]?.product.discountable ? salePrice : price, currency),
  }))

  return { source, currency_code: currency, prices }
}

/** Returns the published variants of the storefront's sales channels that have a price, in the order of the query. */
async function visibleVariants(
  container: MedusaContainer,
  query: PriceQuery,
  currency: string,
  customer?: Customer,
): Promise<Variant[]> {
  const groups = customer && { customer: { groups: customer.groups.map(({ id }) => ({ id })) } }

  const { data } = await container.resolve(ContainerRegistrationKeys.QUERY).graph({
    entity: 'variant',
    fields: [
      'id',
      'sku',
      'calculated_price.*',
      'product.id',
      'product.title',
      'product.discountable',
      'product.sales_channels.id',
    ],
    filters: { id: query.variantIds, product: { status: ProductStatus.PUBLISHED } },
    context: { calculated_price: QueryContext({ region_id: query.regionId, currency_code: currency, ...groups }) },
  })

  const visible = (data as Variant[]).filter(({ product, calculated_price: price }) => {
    const isInChannel = product.sales_channels?.some((channel) => channel && query.salesChannelIds.includes(channel.id))

    return isInChannel && price && price.calculated_amount !== null
  })

  return query.variantIds.flatMap((id) => visible.find((variant) => variant.id === id) ?? [])
}

function isReduced({ calculated_price: price }: Variant): boolean {
  const isSaleList = price.calculated_price?.price_list_type === PriceListType.SALE

  return isSaleList && MathBN.gt(price.original_amount ?? 0, price.calculated_amount)
}
