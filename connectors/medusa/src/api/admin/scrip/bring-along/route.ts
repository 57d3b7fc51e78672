import type { MedusaRequest, MedusaResponse } from '@medusajs/framework/http'
import { startImport, progressOf } from '../../../../lib/history'
import { demandOn } from '../../../../lib/staff'

// Enough for a small shop. The scheduled job does the rest.
const firstMillis = 5000

export async function POST(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  await demandOn(req.scope)
  await startImport(req.scope, firstMillis)
  res.json(await progressOf(req.scope))
}
