import { createContext, useContext, type ComponentType, type ReactNode } from 'react'
import type { RequestError } from './api/client'
import { LazyBoundary } from './lazy-boundary'

export type ApprovalPromptProps = {
  refused: RequestError
  kept?: ReactNode
  readAnew?: (() => Promise<void>) | undefined
}

/** The prompt is built from the shared modules that display it, so the entry point provides it. */
export const ApprovalPromptContext = createContext<ComponentType<ApprovalPromptProps> | undefined>(undefined)

/** Offers to request approval for a rejected change. */
export function ApprovalPrompt(props: ApprovalPromptProps): ReactNode {
  const Prompt = useContext(ApprovalPromptContext)
  if (!Prompt) throw new Error('ApprovalPrompt must be rendered inside ApprovalPromptContext')

  return (
    <LazyBoundary>
      <Prompt key={props.refused.answer?.request_id} {...props} />
    </LazyBoundary>
  )
}
