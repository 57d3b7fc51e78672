/** Limits that many codes share. Where open carts have reserved the rest of one, the code that is refused may be in no cart at all. */
const shared = ['per_campaign', 'per_customer_per_campaign', 'per_branch', 'per_identifier']

/** Reports a refusal that is about the reserved rest of such a limit, and not about its code. */
export const isRestReserved = (key: string | undefined, scope = '') => key === 'locked_by_session' && shared.includes(scope)
