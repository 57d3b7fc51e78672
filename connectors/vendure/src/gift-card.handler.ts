import { LanguageCode, PaymentMethodHandler } from '@vendure/core'
import { GiftCards } from './gift-cards'

let cards: GiftCards

/** For a payment method "Gift card". The storefront sends `metadata: { code, pin }` with `addPaymentToOrder`. */
export const giftCardHandler = new PaymentMethodHandler({
  code: 'scrip-gift-card',
  description: [
    { languageCode: LanguageCode.en, value: 'Gift card (Scrip)' },
    { languageCode: LanguageCode.de, value: 'Geschenkkarte (Scrip)' },
  ],
  args: {},
  init(injector) {
    cards = injector.get(GiftCards)
  },
  createPayment: (ctx, order, amount, _args, metadata) => cards.pay(ctx, order, amount, metadata),
  settlePayment: () => ({ success: true }),
  async cancelPayment(ctx, order, payment) {
    await cards.release(ctx, order, payment)
    return { success: true }
  },
  // The outbox credits the card, so the refund succeeds even during an outage.
  createRefund: (_ctx, _input, _amount, _order, payment) => ({ state: 'Settled', transactionId: payment.transactionId }),
})
