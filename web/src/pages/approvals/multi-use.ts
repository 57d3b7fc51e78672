import type { Reservations } from '../../api/exports'
import { useText } from '../../text'

/** What has to be said of a file that would have codes of many uses. Empty for one that has none. */
export function useMultiUseWarning() {
  const { t } = useText()
  return ({ free_of_many_uses_count: count, of_many_uses: some = [] }: Reservations) => {
    const named = some.map((c) => `…${c.code_last_four ?? ''}: ${c.uses_count === undefined ? t.rq.unlimited : t.rq.uses(c.uses_count)}`)
    if (count === 0) return ''
    return [t.rq.manyUses(count), named.length > 0 && `(${[...named, ...(count > named.length ? ['…'] : [])].join('; ')})`].filter(Boolean).join(' ') + '.'
  }
}

/** Whether a file leaves out the codes of many uses, and how many codes it has then. ticked: somebody wants them in it. */
export function contentOf(kept: Reservations, ticked: boolean) {
  const singleUse = Boolean(kept.single_use) && !ticked
  return { singleUse, count: kept.free_count - (singleUse ? kept.free_of_many_uses_count : 0) }
}
