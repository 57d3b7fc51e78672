/** Limits shared by many codes. If carts reserve the remainder, even an unreserved code is declined. */
const shared = ['per_campaign', 'per_customer_per_campaign', 'per_branch', 'per_identifier']

/** Reports whether a decline is due to reservations on a shared limit. */
export const isRestReserved = (key: string | undefined, scope = '') => key === 'locked_by_session' && shared.includes(scope)
