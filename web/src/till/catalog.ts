import { useEffect, useState } from 'react'
import { api, ask } from '../api/client'
import { articlesOf, type Collection } from '../cart/lines'

const answerMax = 10_000

/** What the shop sells. Until the collections have come, the till works without their buttons. */
export function useCatalog(currency: string, online: boolean) {
  const [collections, setCollections] = useState<Collection[]>([])
  useEffect(() => {
    if (online) ask(api.GET('/v1/product-collections', { params: { query: { limit: 100 } } })).then((list) => setCollections(list.data.toSorted((a, b) => a.name.localeCompare(b.name))), () => undefined) // the next scan says what is wrong
  }, [online])
  const find = async (search: string) => {
    const list = await ask(api.GET('/v1/products', { params: { query: { limit: 100, search } }, signal: AbortSignal.timeout(answerMax) }))
    return articlesOf(list.products, collections, currency)
  }
  return { collections, find }
}

export type Catalog = ReturnType<typeof useCatalog>
