import { useEffect, useState } from 'react'
import { api, unwrap, ignoreNotFound } from '../api/client'
import { cartItemsOf, exactly, type Collection } from '../cart/lines'

const requestTimeout = 10_000
const pageMax = 100

/** Looks up a product or variant by exact number. Search could truncate the matches for a short one. */
async function numbered(skuId: string, signal: AbortSignal) {
  const sku = await unwrap(api.GET('/v1/skus/{skuId}', { params: { path: { skuId } }, signal })).catch(ignoreNotFound)
  const product = await unwrap(api.GET('/v1/products/{productId}', { params: { path: { productId: sku?.product_id ?? skuId } }, signal })).catch(ignoreNotFound)
  return product ? [product] : []
}

/** The product catalog. The POS works without collection buttons until they load. */
export function useCatalog(currency: string, online: boolean) {
  const [collections, setCollections] = useState<Collection[]>([])
  useEffect(() => {
    if (online) unwrap(api.GET('/v1/product-collections', { params: { query: { limit: pageMax } } })).then((list) => setCollections(list.data.toSorted((a, b) => a.name.localeCompare(b.name))), () => undefined) // the next scan reports the error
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
