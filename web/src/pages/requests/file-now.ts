import { useQuery } from '@tanstack/react-query'
import * as exports from '../../api/exports'
import type { Request } from '../../api/requests'
import { contentOf } from './many-uses'
import { changeOf } from './shown'

/** How many codes the file of a request would have if it were given now. */
export const countNow = (r: Request, kept: exports.Kept) => contentOf(kept, !changeOf(r, 'single_use_only')).count

/** The codes of the campaign of a request for a file, as they are now. Other requests have no count. */
export function useFileNow(r: Request) {
  const found = useQuery({ ...exports.kept(r.about.id ?? ''), enabled: r.kind === 'file', staleTime: 0 })
  return { found, count: r.kind === 'file' && found.data ? countNow(r, found.data) : undefined }
}
