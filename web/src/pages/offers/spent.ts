import { useQuery } from '@tanstack/react-query'
import { createContext } from 'react'
import * as campaigns from '../../api/campaigns'
import type { Campaign } from '../../api/client'
import { useFormat } from '../../format'
import { useText } from '../../text'
import { usesOf } from '../live/budget'
import { readBudget, readCount, readTotalUses, type Form } from '../../offer-form/form'

/** The amount that the edited campaign has spent. */
export const Spent = createContext(0)

/** Returns the spent amount, and a warning if the form's limits leave nothing. */
export function useSpent(c: Campaign, form: Form) {
  const { t } = useText()
  const f = useFormat()
  const s = useQuery(campaigns.summary(c.id)).data
  if (!s || form.kind === 'cards') return { spent: 0, gone: '' }
  const whole = s.limits?.filter((l) => l.scope === 'per_campaign' && !l.period)
  const spent = whole?.find((l) => l.discount_amount !== undefined)?.used ?? s.redemptions.total_discount_amount ?? 0
  const used = whole?.find((l) => l.redemptions !== undefined)?.used ?? usesOf(s)
  const ofOnlyCode = c.vouchers_count === 1 && c.type !== 'AUTO_UPDATE' && form.uses === 'many' ? readCount(form.usesMany) : undefined
  const uses = Math.min(readTotalUses(form) ?? Infinity, ofOnlyCode ?? Infinity)
  return { spent, gone: (readBudget(form, f.amount) ?? Infinity) <= spent ? t.plan.budgetSpent(f.money(spent)) : uses <= used ? t.plan.usesSpent(used) : '' }
}
