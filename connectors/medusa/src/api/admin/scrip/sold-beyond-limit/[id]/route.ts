import type { MedusaRequest, MedusaResponse } from '@medusajs/framework/http'
import { beyondLimit, closeBeyondLimit } from '../../../../../lib/staff'

/** Marks the entry as resolved. */
export async function POST(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  await closeBeyondLimit(req.scope, String(req.params.id))
  res.json(await beyondLimit(req.scope))
}
