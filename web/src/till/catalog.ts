import { useEffect, useState } from 'react'
import { api, unwrap, ignoreNotFound } from '../api/client'
import { cartItemsOf, exactly, type Collection } from '../cart/lines'

const requestTimeout = 10_000
const pageMax = 100

/** The product that has a number, itself or in a variant. A short number is in more products than a search lists. */
async function numbered(skuId: string, signal: AbortSignal) {
  const sku = await unwrap(api.GET('/v1/skus/{skuId}', { params: { path: { skuId } }, signal })).catch(ignoreNotFound)
  const product = await unwrap(api.GET('/v1/products/{productId}', { params: { path: { productId: sku?.product_id ?? skuId } }, signal })).catch(ignoreNotFound)
  return product ? [product] : []
}

/** What the shop sells. Until the collections have come, the till works without their buttons. */
export function useCatalog(currency: string, online: boolean) {
  const [collections, setCollections] = useState<Collection[]>([])
  useEffect(() => {
    if (online) unwrap(api.GET('/v1/product-collections', { params: { query: { limit: pageMax } } })).then((list) => setCollections(list.data.toSorted((a, b) => a.name.localeCompare(b.name))), () => undefined) // the next scan says what is wrong
  }, [online])
  const find = async (search: string) => {
    const signal = AbortSignal.timeout(requestTimeout)
    const { products } = await unwrap(api.GET('/v1/products', { params: { query: { limit: pageMax, search } }, signal }))
    const found = cartItemsOf(products, collections, currency)
    return products.length < pageMax || exactly(found, search) ? found : [...cartItemsOf(await numbered(search, signal), collections, currency), ...found]
  }
  return { collections, find }
}

export type Catalog = ReturnType<typeof useCatalog>
