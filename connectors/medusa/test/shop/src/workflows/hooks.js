// A hook takes one handler. The shop has these two, so it would not start if the plugin took them.
const { completeCartWorkflow, updateCartPromotionsWorkflow } = require('@medusajs/medusa/core-flows')
const { MedusaError } = require('@medusajs/framework/utils')

updateCartPromotionsWorkflow.hooks.validate(() => {})
completeCartWorkflow.hooks.validate(({ cart }) => {
  if (cart.metadata?.cannot_be_closed) throw new MedusaError(MedusaError.Types.NOT_ALLOWED, 'The shop cannot close this order.')
})
