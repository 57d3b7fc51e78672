import type { MedusaRequest, MedusaResponse } from '@medusajs/framework/http'
import { theOutbox } from '../../../../../lib/outbox'
import { orderView } from '../../../../../lib/staff'

export async function GET(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  res.json(await orderView(req.scope, String(req.params.id)))
}

/** Delivers the order now, retrying rejected requests. */
export async function POST(req: MedusaRequest, res: MedusaResponse): Promise<void> {
  const id = String(req.params.id)
  // Rejects an unknown order before it gets an outbox row.
  await orderView(req.scope, id)
  await theOutbox().retry(id)
  res.json(await orderView(req.scope, id))
}
