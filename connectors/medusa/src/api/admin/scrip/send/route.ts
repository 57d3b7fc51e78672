import type { MedusaRequest, MedusaResponse } from '@medusajs/framework/http'
import { theOutbox } from '../../../../lib/outbox'
import { demandOn } from '../../../../lib/staff'

/** Runs the scheduled job immediately. */
export async function POST(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  await demandOn(req.scope)
  await theOutbox().reconcile()
  res.json(await theOutbox().drain())
}
