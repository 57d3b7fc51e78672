import { useLookup } from '../../api/lookup'
import { byId } from '../../api/rules'
import { useFormat } from '../../format'
import { useCommonRules } from '../offers/conditions'
import { blank, type Form } from '../../offer-form/form'
import { usePlainRule } from '../offers/plain-rules'

/** Converts between a referral program's conditions and its validation rules, given by ID. */
export function useFriendRules(assigned: string[]) {
  const f = useFormat()
  const common = useCommonRules()
  const lookUp = useLookup(byId)
  const known = assigned.flatMap((id) => lookUp(id).data ?? []).map(usePlainRule())

  const firstOrder = known.find((rule) => rule.isFirstOrder)
  const minimum = known.find((rule) => rule.least)
  const others = assigned.filter((id) => id !== firstOrder?.id && id !== minimum?.id)

  /** Returns the rules of a form, creating missing ones. It sets error and returns undefined on failure. */
  const resolve = async (form: Form): Promise<string[] | undefined> => {
    if (form.offer !== 'referral') return assigned

    let rules: string[] | undefined = others
    if (form.newCustomersOnly)
      rules = firstOrder ? [...rules, firstOrder.id] : await common.firstOrder({ ...blank, rules })
    if (!rules) return undefined

    if (minimum && minimum.least === f.amount(form.friendMinimum)) return [...rules, minimum.id]
    return (await common.settled({ ...blank, who: 'some', rules, least: form.friendMinimum }))?.rules
  }

  return {
    fields: { newCustomersOnly: Boolean(firstOrder), friendMinimum: minimum?.least ? f.field(minimum.least) : '' },
    others,
    resolve,
    error: common.error,
    isPending: common.pending,
  }
}
