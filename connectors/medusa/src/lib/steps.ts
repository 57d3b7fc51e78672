// Extends steps of Medusa's workflows. Hooks are unsuitable: none applies a discount, and each allows one handler, so a shop with
// its own would not start. The plugin therefore depends on step names and runs only on tested Medusa versions.

import { SkipStepResponse, WorkflowManager } from '@medusajs/framework/orchestration'
import type { MedusaContainer } from '@medusajs/framework/types'
import { disabledReason } from './plugin'

export const knownVersions = ['2.21', '2.23']

export interface Step<Input> {
  container: MedusaContainer
  /** The workflow's input. Later steps see mutations. */
  input: Input
  /** The output of an earlier step or, in `after`, of this one. Later steps see mutations. */
  output<T>(step?: string): T
  /** A nested workflow with this context does not wait for its parent's locks. */
  nested: { parentStepIdempotencyKey: string }
}

export interface Extension<Input = never> {
  /** The first workflow that has the step is used, since steps move between versions. */
  workflows: string[]
  /** Must not be a hook, because a handler that the shop registers later would replace it. */
  step: string
  /** Also runs if a condition skips the step. */
  before?(step: Step<Input>): Promise<void>
  /** The result is stored as JSON for `undo`. */
  after?(step: Step<Input>): Promise<unknown>
  /** Runs if the workflow fails, for steps that Medusa compensates. */
  undo?(step: Step<Input>, kept: never): Promise<void>
}

interface Response {
  output?: { output?: unknown }
  scrip?: unknown
}

interface Arguments {
  container: MedusaContainer
  payload: never
  invoke: Record<string, Response | undefined>
  metadata: { idempotency_key: string }
}

interface Handler {
  invoke(args: Arguments): Promise<Response>
  compensate?(args: Arguments): Promise<unknown>
}

/** Extends all steps, or none and returns the reason. */
export function extend(version: string, extensions: Extension[]): string | undefined {
  if (!knownVersions.some((known) => version.startsWith(`${known}.`))) {
    return `It supports Medusa ${knownVersions.join(' and ')}, but the shop runs ${version}. Install a compatible version of the plugin.`
  }
  const found: [Handler, Extension][] = []
  for (const extension of extensions) {
    const handler = extension.workflows.map((id) => WorkflowManager.getWorkflow(id)?.handlers_.get(extension.step)).find(Boolean)
    if (!handler) return `Medusa ${version} has no step ${extension.step} in its workflow ${extension.workflows[0]}.`
    found.push([handler as unknown as Handler, extension])
  }
  for (const [handler, extension] of found) wrap(handler, extension)
  return undefined
}

/** Mutates the handler, which existing workflows share. */
function wrap(handler: Handler, { step, before, after, undo }: Extension): void {
  const { invoke, compensate } = handler
  const stepOf = (args: Arguments, own?: Response): Step<never> => ({
    container: args.container,
    input: args.payload,
    output: <T>(name?: string) => (name ? args.invoke[name] : own)?.output?.output as T,
    nested: { parentStepIdempotencyKey: args.metadata.idempotency_key },
  })
  handler.invoke = async (args) => {
    if (await disabledReason(args.container)) return invoke(args)
    await before?.(stepOf(args))
    const response = await invoke(args)
    if (after && !(response instanceof SkipStepResponse)) response.scrip = await after(stepOf(args, response))
    return response
  }
  if (!undo) return
  handler.compensate = async (args) => {
    const kept = args.invoke[step]?.scrip
    if (kept !== undefined) await undo(stepOf(args), kept as never)
    return compensate?.(args)
  }
}
