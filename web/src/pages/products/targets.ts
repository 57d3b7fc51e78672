import { useLookup } from '../../api/lookup'
import * as targets from '../../api/targets'
import { productName } from '../../cart/lines'
import type { Option } from '../../picker'

export function targetOption(target: targets.Target): Option {
  if (target.object === 'product') return { value: target.id, label: productName(target), hint: target.source_id }

  return { value: target.id, label: target.name }
}

/** Looks up the names of products, SKUs and collections. An ID that is not in the catalog stays as it is. */
export function useTargetName() {
  const lookUp = useLookup(targets.name)

  return (id: string): string => {
    const { data, isPending } = lookUp(id)

    return data ?? (isPending ? '…' : id)
  }
}
