import { useQuery } from '@tanstack/react-query'
import * as exports from '../../api/exports'
import type { Approval } from '../../api/approvals'
import { contentOf } from './multi-use'
import { changeOf } from './describe'

/** Counts the codes that the export would contain if approved now. */
export const countNow = (r: Approval, reservations: exports.Reservations) => contentOf(reservations, !changeOf(r, 'single_use_only')).count

/** Returns current code counts, for export requests only. */
export function useExportCodes(r: Approval) {
  const found = useQuery({ ...exports.reservations(r.about.id ?? ''), enabled: r.kind === 'file', staleTime: 0 })
  return { found, count: r.kind === 'file' && found.data ? countNow(r, found.data) : undefined }
}
