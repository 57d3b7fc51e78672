import { useEffect, useState } from 'react'
import { identifyProducts, searchCollections, searchVariants } from '../api/catalog-search'
import { cartItemsOf, exactly, named, ofCollection, type CartItem, type Collection, type SearchableItem } from '../cart/lines'

const requestTimeout = 10_000
const collectionsPerPage = 100
const matchesPerPage = 50

/** The best matches of a search. With hasMore, their number is not a total. */
export type Matches = { items: SearchableItem[]; hasMore: boolean }
export const noMatches: Matches = { items: [], hasMore: false }

type Collections = { loaded: Collection[]; total: number; next?: string | undefined }

/** The product catalog. The POS works without collection buttons until they load. */
export function useCatalog(currency: string, online: boolean) {
  const [collections, setCollections] = useState<Collections>({ loaded: [], total: 0 })

  const loadCollections = (earlier: Collection[], cursor: string) => {
    searchCollections({ search: '', cursor, limit: collectionsPerPage }, AbortSignal.timeout(requestTimeout)).then(
      (page) => setCollections({ loaded: [...earlier, ...page.data], total: page.total, next: page.next_cursor }),
      () => undefined, // the next scan reports the error
    )
  }

  useEffect(() => {
    if (online) loadCollections([], '')
  }, [online])

  const loadMoreCollections = () => {
    if (collections.next) loadCollections(collections.loaded, collections.next)
  }

  /** Searches names and numbers. It includes collections if there are too many to browse. */
  const search = async (text: string): Promise<Matches> => {
    const signal = AbortSignal.timeout(requestTimeout)
    const query = { search: text, cursor: '', limit: matchesPerPage }

    const [products, groups] = await Promise.all([
      searchVariants(query, signal),
      collections.total > collectionsPerPage ? searchCollections(query, signal) : undefined,
    ])
    const items = [
      ...cartItemsOf(products.products, collections.loaded, currency),
      ...(groups?.data ?? []).map((collection) => ({ ...ofCollection(collection), marks: [] })),
    ]

    return { items: named(items, text), hasMore: products.has_more || Boolean(groups?.has_more) }
  }

  /** Returns the product or variant with an ID or barcode. */
  const identify = async (text: string): Promise<CartItem | undefined> => {
    const products = await identifyProducts([text], AbortSignal.timeout(requestTimeout))
    if (products.length === 0) return undefined

    // A v1.4.0 node ignores the identifier, and may respond during an upgrade.
    return exactly(cartItemsOf(products, collections.loaded, currency), text) ?? exactly((await search(text)).items, text)
  }

  return { collections, loadMoreCollections, search, identify }
}

export type Catalog = ReturnType<typeof useCatalog>
