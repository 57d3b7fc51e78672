import type { MedusaRequest, MedusaResponse } from '@medusajs/framework/http'
import { beyondLimit } from '../../../../lib/staff'

export async function GET(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  res.json(await beyondLimit(req.scope))
}
