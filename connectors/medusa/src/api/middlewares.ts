import { defineMiddlewares, type MedusaNextFunction, type MedusaRequest, type MedusaResponse } from '@medusajs/framework/http'
import { request } from '../lib/plugin'

/** All calls during a request share its timeout and language. */
function scope(req: MedusaRequest, _res: MedusaResponse, next: MedusaNextFunction): void {
  request.run({ language: req.locale ?? req.get('accept-language') }, next)
}

export default defineMiddlewares({
  routes: ['/store/carts', '/store/payment-collections', '/admin/draft-orders'].map((matcher) => ({ matcher, middlewares: [scope] })),
})
