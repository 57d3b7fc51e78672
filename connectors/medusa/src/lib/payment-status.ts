// Whether the customer has paid. A session's stored status lags behind the provider until its webhook arrives.

import type { MedusaContainer } from '@medusajs/framework/types'
import { Modules, PaymentSessionStatus } from '@medusajs/framework/utils'

export interface Session {
  status: string
  provider_id: string
  data?: Record<string, unknown>
}

/** The payment module's public way to reach a provider is to authorize, which may move money. */
interface PaymentModule {
  paymentProviderService_: { getStatus(providerId: string, input: Pick<Session, 'data'>): Promise<{ status: string }> }
}

const paidStatuses: string[] = [PaymentSessionStatus.AUTHORIZED, PaymentSessionStatus.CAPTURED, PaymentSessionStatus.PENDING_AUTHORIZATION]

// Medusa's manual provider moves no money and does not implement the status query.
const manualProvider = 'pp_system_default'

export function isPaid({ status }: { status: string }): boolean {
  return paidStatuses.includes(status)
}

/** Rejects if a provider is unavailable: its session may be paid, and must be kept. */
export async function isPaidAtProvider(container: MedusaContainer, sessions: Session[]): Promise<boolean> {
  const providers = container.resolve<PaymentModule>(Modules.PAYMENT).paymentProviderService_
  for (const { provider_id: provider, data } of sessions) {
    if (provider !== manualProvider && isPaid(await providers.getStatus(provider, { data }))) return true
  }
  return false
}
