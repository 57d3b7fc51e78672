import type { MedusaRequest, MedusaResponse } from '@medusajs/framework/http'
import { beyondLimit, closeBeyondLimit } from '../../../../../lib/staff'

/** Staff have dealt with it. */
export async function POST(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  await closeBeyondLimit(req.scope, String(req.params.id))
  res.json(await beyondLimit(req.scope))
}
