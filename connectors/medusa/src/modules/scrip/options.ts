import { MedusaError } from '@medusajs/framework/utils'
import { z } from '@medusajs/framework/zod'

// Not strict: Medusa adds options of its own.
const schema = z.object({
  url: z.string().optional(),
  appId: z.string().optional(),
  token: z.string().optional(),
  automaticPromotions: z.boolean().default(true),
  catalogMetadata: z.boolean().default(false),
  // Medusa's cart lock lasts ten seconds.
  timeoutMs: z.number().positive().max(5000).optional(),
  pauseMs: z.number().nonnegative().optional(),
  requireReservation: z.custom<boolean | ((code: string) => boolean)>((value) => ['boolean', 'function'].includes(typeof value), 'must be a boolean or a function').optional(),
  retryMs: z.number().positive().optional(),
  language: z.string().optional(),
  orderPrefix: z.string().default(''),
  keepCodesOfCancelled: z.boolean().optional(),
})

/** The plugin's options, documented in README.md. */
export type ScripOptions = z.input<typeof schema>
export type Settings = z.output<typeof schema>

export function settingsOf(options: unknown): Settings {
  const read = schema.safeParse(options ?? {})
  if (read.success) return read.data
  const faults = read.error.issues.map((issue) => [...issue.path, issue.message].join(': '))
  throw new MedusaError(MedusaError.Types.INVALID_ARGUMENT, `Invalid @scrip/medusa options. ${faults.join('. ')}.`)
}
