import { queryOptions } from '@tanstack/react-query'
import { api, ignoreNotFound, omitEmpty, unwrap } from './client'
import { change, readOnly, type Key } from './mutation'
import { pollInterval } from './overview'
import type { components } from './schema'

type Schemas = components['schemas']
export type Plan = Schemas['PromotionPlan']
export type BulkChange = Schemas['PromotionsChange']

/** A chosen file. id tells it from an earlier choice of the same file. */
export type PlanFile = { id: string; file: File; map: string[] }

/** A preview, with the idempotency key for applying it. */
export type Preview = { plan: Plan; key: string }

export const changeCount = ({ counts }: Plan): number => counts.new + counts.changed + counts.ended

const previewOf = (plan: Plan): Preview => ({ plan, key: crypto.randomUUID() })

function bodyOf(file: File) {
  const form = new FormData()
  form.append('file', file)

  return form as unknown as { file: string } // OpenAPI types binary content as a string
}

export const inStoreKey = '@in_store'

/** The row of the mapping that states where a price list applies, if its columns leave that open. */
export const inStoreRow = (plan: Plan) => plan.file?.mapping?.find((row) => row.key === inStoreKey)

async function dryRun(file: File, map: string[], signal: AbortSignal) {
  const params = { query: { dry: true, map } }
  const response = await unwrap(api.POST('/v1/promotion-plans/importCSV', { signal, params, body: bodyOf(file) }))

  return { ...previewOf(response as Plan), map }
}

/**
 * Returns the preview with its mapping, which repeats the project's last choice of places unless the user
 * has made one. Dates depend on the project's time zone, so it is part of the query key.
 */
export const previewFile = ({ id, file, map }: PlanFile, zone: string) =>
  queryOptions({
    queryKey: ['imports', 'plan', id, map, zone] as Key,
    queryFn: async ({ signal }) => {
      const preview = await dryRun(file, map, signal)

      const row = inStoreRow(preview.plan)
      const isSettled = !row?.last || row.state === 'mapped' || row.means === row.last

      return isSettled ? preview : dryRun(file, [...map, `${inStoreKey}=${row.last}`], signal)
    },
    staleTime: Infinity,
    gcTime: 0,
    retry: false,
  })

/** Applies exactly the previewed changes, and returns the job ID. */
export const applyFile = change(
  async ({ file, map, name, selection, key }: PlanFile & { name: string; selection: string; key: string }) => {
    const params = { query: { map, selection, ...omitEmpty({ name }) }, header: { 'Idempotency-Key': key } }
    const response = await unwrap(api.POST('/v1/promotion-plans/importCSV', { params, body: bodyOf(file) }))
    if (!response.async_action_id) throw new Error('the import returned no job')

    return response.async_action_id
  },
  'campaigns',
  'promotions',
  'jobs',
)

export const previewBulk = readOnly(async (body: BulkChange) =>
  previewOf(await unwrap(api.POST('/v1/promotion-plans/bulk/preview', { body }))),
)

export const applyBulk = change(
  ({ key, ...body }: BulkChange & { key: string }) =>
    unwrap(api.POST('/v1/promotion-plans/bulk/matching', { params: { header: { 'Idempotency-Key': key } }, body })),
  'campaigns',
  'promotions',
  'jobs',
)

/** The plan with an ID or job ID, or null once the server has discarded it. */
export const stored = (planId: string) =>
  queryOptions({
    queryKey: ['jobs', 'plan', planId] as Key,
    queryFn: async ({ signal }) =>
      (await unwrap(api.GET('/v1/promotion-plans/{planId}', { signal, params: { path: { planId } } })).catch(
        ignoreNotFound,
      )) ?? null,
  })

export const results = (planId: string) =>
  queryOptions({
    queryKey: ['promotions', 'plan-results', planId] as Key,
    queryFn: async ({ signal }) =>
      (await unwrap(api.GET('/v1/promotion-plans/{planId}/results', { signal, params: { path: { planId } } }))).data,
    refetchInterval: pollInterval,
  })

/** The jobs of the newest plans that have a name. */
export const recent = queryOptions({
  queryKey: ['jobs', 'plans'] as Key,
  queryFn: async ({ signal }) => {
    const filters = JSON.stringify({
      promotion_plan: { conditions: { $is: true } },
      'file.name': { conditions: { $has_value: true } },
    })

    return (await unwrap(api.GET('/v1/async-actions', { signal, params: { query: { filters, limit: 5 } } })))
      .async_actions
  },
})

/** The name of the plan in an approval request, without the server's English default. */
export const nameIn = ({ about: { name = '' } }: Schemas['Request']): string => (name === 'Promotion plan' ? '' : name)

export const exportFile = readOnly((period: { valid_after: string; valid_before: string }) =>
  unwrap(
    api.GET('/v1/promotion-plans/export.csv', {
      params: { query: { ...omitEmpty(period), for: 'spreadsheet' } },
      parseAs: 'blob',
    }),
  ),
)

/** Takes a plan's ID or its job's, and returns the undo job. */
export const undo = (planId: string) =>
  change(
    () => unwrap(api.POST('/v1/promotion-plans/{planId}/undo', { params: { path: { planId } } })),
    'campaigns',
    'promotions',
    'jobs',
  )
