import { useQuery } from '@tanstack/react-query'
import * as exports from '../../api/exports'
import type { Approval } from '../../api/approvals'
import { contentOf } from './multi-use'
import { changeOf } from './describe'

/** How many codes the file of a request would have if it were given now. */
export const countNow = (r: Approval, kept: exports.Reservations) => contentOf(kept, !changeOf(r, 'single_use_only')).count

/** The codes of the campaign of a request for a file, as they are now. Other requests have no count. */
export function useExportCodes(r: Approval) {
  const found = useQuery({ ...exports.reservations(r.about.id ?? ''), enabled: r.kind === 'file', staleTime: 0 })
  return { found, count: r.kind === 'file' && found.data ? countNow(r, found.data) : undefined }
}
