// Medusa loads this folder at startup, after the modules.

import '@medusajs/medusa/core-flows'
import { container } from '@medusajs/framework'
import { ContainerRegistrationKeys } from '@medusajs/framework/utils'
import { cartCodes } from '../lib/cart-codes'
import { checkout } from '../lib/checkout'
import { drafts } from '../lib/drafts'
import { orderEdits } from '../lib/order-edit'
import { disable } from '../lib/plugin'
import { extend } from '../lib/steps'

const { version } = require('@medusajs/medusa/package.json') as { version: string }
const invalid = extend(version, [...cartCodes, ...checkout, ...orderEdits, ...drafts])
if (invalid) {
  disable(invalid)
  container.resolve(ContainerRegistrationKeys.LOGGER).error(`The Scrip plugin is disabled. ${invalid}`)
}
