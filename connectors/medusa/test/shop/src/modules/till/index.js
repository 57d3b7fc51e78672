// A payment provider whose outcome the test chooses.
const { randomUUID } = require('node:crypto')
const { AbstractPaymentProvider, ModuleProvider, Modules } = require('@medusajs/framework/utils')

const same = async ({ data }) => ({ data })

class Till extends AbstractPaymentProvider {
  static identifier = 'till'

  initiatePayment = async ({ data, amount }) => ({ id: randomUUID(), data: { ...data, asked: Number(amount.value ?? amount) } })
  authorizePayment = async ({ data }) => ({ data, status: data.outcome === 'error' ? 'error' : 'captured' })
  // No money moves before authorizePayment.
  getPaymentStatus = async ({ data }) => ({ data, status: 'pending' })
  getWebhookActionAndData = async ({ data }) => ({ action: data.action, data: { session_id: data.session_id, amount: data.amount } })
  capturePayment = same
  cancelPayment = same
  deletePayment = async ({ data }) => {
    if (data.outcome === 'undeletable') throw new Error('The provider does not let go of this payment.')
    return { data }
  }
  refundPayment = same
  retrievePayment = same
  updatePayment = same
}

module.exports = ModuleProvider(Modules.PAYMENT, { services: [Till] })
