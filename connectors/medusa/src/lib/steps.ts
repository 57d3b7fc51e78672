// Adds work to steps of Medusa's own workflows.
//
// Hooks cannot do that. None of them gives a discount, and each takes one handler: a shop that had its own would no longer start.
// So the plugin rests on the names of steps, and runs only with versions of Medusa that its tests have passed with.

import { SkipStepResponse, WorkflowManager } from '@medusajs/framework/orchestration'
import type { MedusaContainer } from '@medusajs/framework/types'
import { whyOff } from './plugin'

export const knownVersions = ['2.21', '2.23']

export interface Step<Input> {
  container: MedusaContainer
  /** That of the workflow. Later steps see what is changed in it. */
  input: Input
  /** What a step has returned: an earlier one, or in `after` this one. Later steps see what is changed in it. */
  output<T>(step?: string): T
  /** A workflow that is run with this context does not wait for the locks that this one has. */
  nested: { parentStepIdempotencyKey: string }
}

export interface Extension<Input = never> {
  /** The first of them that has the step is meant: steps move between versions. */
  workflows: string[]
  /** Not the step of a hook: a handler that the shop registers later would take its place. */
  step: string
  /** Also runs if a condition skips the step. */
  before?(step: Step<Input>): Promise<void>
  /** What it returns is kept as JSON for `undo`. */
  after?(step: Step<Input>): Promise<unknown>
  /** The workflow has failed. Only for steps that Medusa compensates. */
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

/** Extends all steps or none. Returns why none. */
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

/** In place: workflows that were set up before share the handler. */
function wrap(handler: Handler, { step, before, after, undo }: Extension): void {
  const { invoke, compensate } = handler
  const stepOf = (args: Arguments, own?: Response): Step<never> => ({
    container: args.container,
    input: args.payload,
    output: <T>(name?: string) => (name ? args.invoke[name] : own)?.output?.output as T,
    nested: { parentStepIdempotencyKey: args.metadata.idempotency_key },
  })
  handler.invoke = async (args) => {
    if (await whyOff(args.container)) return invoke(args)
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
