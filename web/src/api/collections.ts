import { keepPreviousData, queryOptions } from '@tanstack/react-query'
import { oneOf } from './batch'
import { change, type Key } from './mutation'
import { api, omitEmpty, unwrap } from './client'
import * as targets from './targets'

export const page = (search: string, cursor: string) => queryOptions({
  queryKey: ['collections', 'page', search, cursor] as Key,
  queryFn: ({ signal }) => unwrap(api.GET('/v1/product-collections', { signal, params: { query: omitEmpty({ limit: 25, search, cursor }) } })),
  placeholderData: keepPreviousData,
})

/** The name of the newest static collection that lists a product or SKU, or null. */
export const containing = (id: string) => queryOptions({
  queryKey: ['collections', 'containing', id] as Key,
  queryFn: async ({ signal }) => {
    const query = { limit: 1, search: id, filters: oneOf('type', ['STATIC']) }
    const [found] = (await unwrap(api.GET('/v1/product-collections', { signal, params: { query } }))).data

    return found?.products?.some((member) => member.id === id) ? found.name : null
  },
})

export const create = change(({ name, products }: { name: string; products: string[] }) => unwrap(api.POST('/v1/product-collections', { body: { name, type: 'STATIC', products: products.map((id) => ({ id, object: 'product' as const })) } })), 'collections', targets.choices.key)
export const remove = (productCollectionId: string) => change(() => unwrap(api.DELETE('/v1/product-collections/{productCollectionId}', { params: { path: { productCollectionId } } })), 'collections', 'campaigns', targets.choices.key)

export const membersPerPage = 6

export const members = (productCollectionId: string, search: string, number: number) =>
  queryOptions({
    queryKey: ['collections', 'members', productCollectionId, search, number] as Key,
    queryFn: ({ signal }) => {
      const params = { path: { productCollectionId }, query: omitEmpty({ limit: membersPerPage, page: number, search }) }

      return unwrap(api.GET('/v1/product-collections/{productCollectionId}/products', { signal, params }))
    },
    placeholderData: keepPreviousData,
  })

/** An edit would remove every product. The server would ignore the empty list. */
export class EmptyCollection extends Error {}

type Edit = { name: string; added: string[]; removed: string[] }

/** Applies an edit to the current list, which may have changed while the dialog was open. */
async function editedProducts(productCollectionId: string, { added, removed }: Edit) {
  const params = { path: { productCollectionId } }
  const { products = [] } = await unwrap(api.GET('/v1/product-collections/{productCollectionId}', { params }))

  const kept = products.filter(({ id }) => !removed.includes(id)).map(({ id, object }) => ({ id, object }))
  if (kept.length + added.length === 0) throw new EmptyCollection()

  return [...kept, ...added.map((id) => ({ id, object: 'product' as const }))]
}

async function save(productCollectionId: string, edit: Edit) {
  const editsList = edit.added.length + edit.removed.length > 0
  const body = { name: edit.name, ...(editsList && { products: await editedProducts(productCollectionId, edit) }) }

  return unwrap(api.PUT('/v1/product-collections/{productCollectionId}', { params: { path: { productCollectionId } }, body }))
}

export const update = (id: string) => change((edit: Edit) => save(id, edit), 'collections', 'products', 'campaigns', 'promotions')
