import type { Hints } from '../../api/imports'
import type { components } from '../../api/schema'

type Report = components['schemas']['ImportReport']
/** The row being corrected, and the preselected correction. */
export type Correcting = { line: number; first?: string } | undefined
export type ReportProps = { report: Report; hints: Hints; say: (more: Partial<Hints>) => void; correct: (row: Correcting) => void }
