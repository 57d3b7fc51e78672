import type { MedusaRequest, MedusaResponse } from '@medusajs/framework/http'
import { overview } from '../../../lib/staff'

export async function GET(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  res.json(await overview(req.scope))
}
