import type { MedusaResponse, MedusaStoreRequest } from '@medusajs/framework/http'
import { MedusaError } from '@medusajs/framework/utils'
import { z } from '@medusajs/framework/zod'
import { salePrices } from '../../../../lib/prices'

const variantsMax = 200

const schema = z.object({
  variant_ids: z
    .string()
    .transform((list) => list.split(','))
    .pipe(z.array(z.string().min(1)).max(variantsMax)),
  region_id: z.string().min(1),
  country_code: z.string().length(2).optional(),
})

export async function GET(req: MedusaStoreRequest, res: MedusaResponse): Promise<void> {
  const query = schema.safeParse(req.query)
  if (!query.success) {
    const faults = query.error.issues.map((issue) => [...issue.path, issue.message].join(': '))

    throw new MedusaError(MedusaError.Types.INVALID_DATA, `${faults.join('. ')}.`)
  }

  const prices = await salePrices(req.scope, {
    variantIds: query.data.variant_ids,
    regionId: query.data.region_id,
    countryCode: query.data.country_code,
    customerId: req.auth_context?.actor_id,
    salesChannelIds: req.publishable_key_context.sales_channel_ids,
  })

  res.json(prices)
}
